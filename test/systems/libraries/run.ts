import { runInMemory } from '../../cli/program.ts';

export const run = (line: string) => runInMemory(line.split(' '));

export const say = async (line: string) => (await run(line)).stdout.replaceAll(/\s+/g, ' ');

interface Planned {
  figures: Record<string, { value: number; grows?: true } | undefined>;
  findings: { rule: string; level: string; message: string; advice: string }[];
}

/** The JSON of a plan, with its failures and warnings by name. */
export async function planWith(flags: string) {
  const { stdout, stderr } = await run(`plan ${flags} --format json`);
  if (stdout === '') throw new Error(stderr);
  const { figures, findings }: Planned = JSON.parse(stdout);
  return {
    figures,
    findings,
    read: (id: string) => figures[id]?.value ?? Number.NaN,
    problems: findings.flatMap(({ rule, level }) => (level === 'info' ? [] : rule)).toSorted(),
  };
}
