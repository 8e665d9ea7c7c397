import { stringify } from 'yaml';

/** A line of a profile that is to be written. */
export interface WrittenInput {
  readonly path: string;
  /** As a person writes it; a line without a value is written as a comment, with its example. */
  readonly value?: string;
  readonly example: string;
  /** Why the value is what it is, or where it is read off. */
  readonly comment: string;
}

/**
 * A profile in YAML with a comment beside each value; what was not given stands there as a comment, ready to be filled in.
 * @param extended the preset or file that it starts from
 */
export function profileText(name: string, extended: string | undefined, inputs: readonly WrittenInput[]): string {
  const sections = new Map<string, WrittenInput[]>();
  const isTopLevel = ({ path }: WrittenInput): boolean => !path.includes('.');
  for (const input of inputs.filter((each) => !isTopLevel(each))) {
    const section = input.path.split('.')[0] ?? '';
    sections.set(section, [...(sections.get(section) ?? []), input]);
  }
  const head = [
    `name: ${scalar(name)}`,
    ...(extended === undefined ? [] : [`extends: ${scalar(extended)}`]),
    ...inputs.filter(isTopLevel).map((input) => inputLine(input.path, input)),
  ];
  const parts = [...sections].map(([section, lines]) => {
    // A section of nothing but comments would be empty, which is no section.
    const heading = lines.some(({ value }) => value !== undefined) ? `${section}:` : `# ${section}:`;
    return [heading, ...lines.map((line) => `  ${inputLine(line.path.slice(section.length + 1), line)}`)].join('\n');
  });
  return `${[head.join('\n'), ...parts].join('\n\n')}\n`;
}

function inputLine(key: string, { value, example, comment }: WrittenInput): string {
  return value === undefined ? `# ${key}: ${example} # ${comment}` : `${key}: ${scalar(value)} # ${comment}`;
}

/** A bare number is written as one; YAML would put it in quotes as a text. */
const scalar = (text: string): string => (/^\d+(\.\d+)?$/.test(text) ? text : stringify(text).trimEnd());
