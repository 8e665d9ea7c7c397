import { parse } from 'yaml';
import { InputError } from '../../errors/input-error.ts';
import { renderPresets } from '../../report/reference/catalogue.ts';
import { findClosestMatch } from '../../units/index.ts';
import { command } from '../command.ts';
import { describeUnknownValue } from '../parsing/faults.ts';
import { presetNames } from '../../files/profile-files.ts';
import { presetTexts } from '../../generated/presets.ts';
import type { Io } from '../io.ts';
import { openOutput, readLayout } from '../output/output.ts';
import { exitCodes } from '../verdict.ts';

/** `dedup-planner presets`: lists the built-in profiles, or prints one. */
export const presets = command({
  positionals: {
    show: { type: 'string', describe: 'Optional before NAME' },
    NAME: { type: 'string', describe: 'The preset to print' },
  },
  flags: {},
  examples: [
    ['presets', 'List the presets with their descriptions'],
    ['presets sqs-to-postgres', 'Print one preset'],
    ['presets show payments-ledger > service.yaml', 'Copy a preset as a starting point'],
  ],
  run: ({ show: first, NAME: second }, io) => {
    if (first === undefined) io.stdout.write(renderPresetList(io));
    else io.stdout.write(getPresetText(first === 'show' ? second : readBareName(first, second)));
    return exitCodes.fine;
  },
});

function renderPresetList(io: Io): string {
  const descriptions = presetNames().map((name) => [name, readDescription(name)] as const);
  return renderPresets(descriptions, readLayout({}, io, openOutput(undefined, io)));
}

/** Validates the arguments of `presets NAME`, the short form of `presets show NAME`, and returns the name. */
function readBareName(name: string, extraArgument: string | undefined): string {
  if (!presetTexts.has(name)) {
    const suggestedText = name === 'list' ? 'dedup-planner presets' : findClosestMatch(name, ['show']);
    throw new InputError([
      {
        ...(suggestedText !== undefined && { suggestion: suggestedText }),
        ...describeUnknownValue('presets', name, presetNames()),
      },
    ]);
  }
  if (extraArgument === undefined) return name;
  throw new InputError([
    { place: 'presets', message: `unexpected argument "${extraArgument}"`, expected: 'one preset' },
  ]);
}

function getPresetText(name: string | undefined): string {
  const names = presetNames();
  if (name === undefined) {
    const expected = `one of ${names.join(', ')}`;
    throw new InputError([
      {
        place: 'presets show',
        message: 'missing preset name',
        expected,
        example: 'dedup-planner presets show payments-ledger',
      },
    ]);
  }
  const text = presetTexts.get(name);
  if (text === undefined) throw new InputError([describeUnknownValue('presets show', name, names)]);
  return text;
}

/** The `description` field of a preset, on one line. */
function readDescription(name: string): string {
  const document: unknown = parse(presetTexts.get(name) ?? '');
  if (typeof document !== 'object' || document === null || !('description' in document)) return '';
  return String(document.description).trim().replaceAll(/\s+/g, ' ');
}
