import { toSingleLine } from '../report/text/wrap.ts';
import { version } from '../version.ts';
import {
  type DocumentKind,
  type Documents,
  listFormatNames,
  formatOfFile,
  formats,
  hasFormatPrefix,
  loadRenderer,
} from './output/formats.ts';
import { escapeCiCommands, type Io } from './io.ts';
import { openOutput, type Output, type LayoutArguments, readLayout } from './output/output.ts';
import { printIgnored } from './parsing/modes.ts';
import { type ExitCode, exitCodes, type Verdict } from './verdict.ts';

/** The flags shared by every command that prints a report. */
export interface ReportArguments extends LayoutArguments {
  readonly format?: string | undefined;
  /** A single file replaces standard output. A list of files is written in addition to standard output. */
  readonly output?: string | readonly string[] | undefined;
  readonly force?: boolean | undefined;
  /** The profile that the command saves values to. */
  readonly write?: string | undefined;
}

/**
 * The command-specific steps of producing a report. They run in the order read, compute, render, verdict. A document is
 * the data that a command computes, before it is rendered in an output format.
 */
export interface ReportSteps<Kind extends DocumentKind, Input> {
  readonly document: Kind;
  /** Reads and validates all input. Receives the names of the output formats. Throws InputError for invalid input. */
  readonly read: (outputFormats: readonly string[]) => Input | Promise<Input>;
  readonly compute: (input: Input) => Documents[Kind] | Promise<Documents[Kind]>;
  /** Receives the current text of an output file. Throws InputError if replacing that text requires `--force`. */
  readonly checkReplacement?: (document: Documents[Kind], replacedText: string) => Promise<void>;
  /** Derives the exit code from the document. Without this step, the command exits with 0. */
  readonly verdict?: (document: Documents[Kind], input: Input) => Verdict | Promise<Verdict>;
}

/**
 * Runs the steps of a command, writes the document to each output and returns the exit code. The outputs are opened
 * first, so that an unwritable file is reported before any work is done. An input file is never overwritten.
 */
export async function runReport<Kind extends DocumentKind, Input>(
  { document: kind, read, compute, checkReplacement, verdict }: ReportSteps<Kind, Input>,
  args: ReportArguments,
  io: Io,
): Promise<ExitCode> {
  const targets = await openTargets(kind, args, io);
  const layouts = targets.map(({ output }) => ({ ...readLayout(args, io, output), version }));
  const input = await read(targets.map(({ format }) => format));
  // The input files are known at this point, so an output that would overwrite one is rejected before computing.
  for (const { output } of targets) output.check();
  const document = await compute(input);
  for (const [index, { format, output }] of targets.entries()) {
    const layout = layouts[index];
    if (layout === undefined) continue;
    const replacedText = checkReplacement && output.readReplacedText?.();
    if (replacedText !== undefined) await checkReplacement?.(document, replacedText);
    const text = await (await loadRenderer(kind, format))(document, layout);
    // A file gets a signature, if its format has one, so that a later run can recognize and replace the file.
    output.write(
      output.isStandardOutput ? escapeForLog(text, format) : (formats[format]?.sign?.(text, { kind, format }) ?? text),
    );
  }
  for (const note of describeIgnoredFlags(args, targets)) io.stderr.write(`${note}\n`);
  return printVerdict((await verdict?.(document, input)) ?? { code: exitCodes.fine }, io);
}

/** Notes on the flags that the formats of the outputs leave without effect. Any format satisfies `--color never`. */
function describeIgnoredFlags(
  { format, width, color }: ReportArguments,
  targets: readonly ReportTarget[],
): readonly string[] {
  const hasText = targets.some((target) => formats[target.format]?.isForTerminal);
  const isFormatUnused = format !== undefined && targets.every((target) => target.format !== format);
  return [
    isFormatUnused && printIgnored('--format', '--output names another format'),
    !hasText && width !== undefined && printIgnored('--width', 'needs --format text'),
    !hasText && color === 'always' && printIgnored('--color', 'needs --format text'),
  ].filter((note) => note !== false);
}

/**
 * Prints the messages of a verdict to standard error and returns its exit code. Line breaks and control characters are
 * removed from each message, because it may contain an untrusted file name.
 */
export function printVerdict({ code, messages = [] }: Verdict, { stderr }: Io): ExitCode {
  for (const line of messages) stderr.write(`${toSingleLine(line)}\n`);
  return code;
}

/**
 * Escapes CI workflow commands such as `::error`, which could come from text in a profile. The `github` format is
 * exempt, because it consists of such commands.
 */
const escapeForLog = (text: string, format: string): string =>
  format === 'github' ? text : escapeCiCommands(text, format === 'json');

interface ReportTarget {
  readonly format: string;
  readonly output: Output;
}

/** Opens each output that `--output` names, and determines its format. */
async function openTargets(
  kind: DocumentKind,
  { format, output, force, write }: ReportArguments,
  io: Io,
): Promise<readonly ReportTarget[]> {
  const defaultFormat = format ?? listFormatNames(kind)[0] ?? 'text';
  const open = (file: string | undefined, explicitFormat = format): ReportTarget => {
    const report = { kind, format: explicitFormat ?? formatOfFile(kind, file ?? '') ?? defaultFormat };
    return {
      format: report.format,
      output: openOutput(file, io, { force, format: explicitFormat, report, updatedProfile: write }),
    };
  };
  if (output === undefined || (typeof output === 'string' && !hasFormatPrefix(kind, output))) return [open(output)];
  const targets = (await import('./output/targets.ts')).readTargets(kind, [output].flat(), io);
  return [
    ...(typeof output === 'string' ? [] : [open(undefined)]),
    ...targets.map((target) => open(target.file, target.format)),
  ];
}
