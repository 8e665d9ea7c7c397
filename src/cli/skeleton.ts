import { onOneLine } from '../report/text/wrap.ts';
import { version } from '../version.ts';
import {
  type DocumentKind,
  type Documents,
  formatNames,
  formatOfFile,
  formats,
  namesFormat,
  rendererOf,
} from './output/formats.ts';
import { inert, type Io } from './io.ts';
import { openOutput, type Output, type LayoutArguments, layoutOf } from './output/output.ts';
import { type ExitCode, exitCodes, type Verdict } from './verdict.ts';

/** The arguments of every command that prints a document. */
export interface ReportArguments extends LayoutArguments {
  readonly format?: string | undefined;
  /** One file in place of standard output, or several besides it. */
  readonly output?: string | readonly string[] | undefined;
  readonly force?: boolean | undefined;
}

/** The way of every command that prints a document: read → compute → document → render → verdict. */
export interface Steps<Kind extends DocumentKind, Input> {
  readonly document: Kind;
  /** Reads all that comes from outside, and throws an InputError for what is wrong with it. */
  readonly read: (forms: readonly string[]) => Input | Promise<Input>;
  readonly compute: (input: Input) => Documents[Kind] | Promise<Documents[Kind]>;
  /** Throws an InputError if the document must not replace this earlier output without `--force`. */
  readonly checkReplacement?: (document: Documents[Kind], replacedText: string) => Promise<void>;
  /** What the run comes to, when it can fail on what the document says. */
  readonly verdict?: (document: Documents[Kind], input: Input) => Verdict | Promise<Verdict>;
}

/** Goes this way. The outputs are opened before anything is read, and nothing that is read is overwritten. */
export async function report<Kind extends DocumentKind, Input>(
  { document: kind, read, compute, checkReplacement, verdict }: Steps<Kind, Input>,
  args: ReportArguments,
  io: Io,
): Promise<ExitCode> {
  const forms = await openForms(kind, args, io);
  const papers = forms.map(({ output }) => ({ ...layoutOf(args, io, output), version }));
  const input = await read(forms.map(({ format }) => format));
  for (const { output } of forms) output.check();
  const document = await compute(input);
  for (const [index, { format, output }] of forms.entries()) {
    const layout = papers[index];
    if (layout === undefined) continue;
    if (output.replacedText !== undefined) await checkReplacement?.(document, output.replacedText);
    const text = await (await rendererOf(kind, format))(document, layout);
    output.write(output.isStandardOutput ? logged(text, format) : (formats[format]?.sign?.(text) ?? text));
  }
  return pronounced((await verdict?.(document, input)) ?? { code: exitCodes.fine }, io);
}

/** Says why a run comes to what it does; a name of a file in it stays on its line and moves no cursor. */
export function pronounced({ code, says = [] }: Verdict, { stderr }: Io): ExitCode {
  for (const line of says) stderr.write(`${onOneLine(line)}\n`);
  return code;
}

/** Commands to the build are what the form for GitHub is made of; elsewhere they are words of a profile. */
const logged = (text: string, format: string): string => (format === 'github' ? text : inert(text, format === 'json'));

interface Form {
  readonly format: string;
  readonly output: Output;
}

async function openForms(
  kind: DocumentKind,
  { format, output, force }: ReportArguments,
  io: Io,
): Promise<readonly Form[]> {
  const usual = format ?? formatNames(kind)[0] ?? 'text';
  const open = (file: string | undefined, chosen = format) => openOutput(file, io, { force, format: chosen, kind });
  if (output === undefined) return [{ format: usual, output: open(undefined) }];
  if (typeof output === 'string' && !namesFormat(kind, output)) {
    return [{ format: format ?? formatOfFile(kind, output) ?? usual, output: open(output) }];
  }
  const targets = (await import('./output/targets.ts')).readTargets(kind, [output].flat(), io);
  return [
    ...(typeof output === 'string' ? [] : [{ format: usual, output: open(undefined) }]),
    ...targets.map((target) => ({ format: target.format, output: open(target.file, target.format) })),
  ];
}
