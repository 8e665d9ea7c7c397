import { parse } from 'yaml';
import { renderPresets } from '../../report/reference/catalogue.ts';
import { command } from '../command.ts';
import { type Catalogue, selectEntry } from '../parsing/catalogue-entry.ts';
import { presetNames } from '../../files/profile-files.ts';
import { presetTexts } from '../../generated/presets.ts';
import type { Io } from '../io.ts';
import { openOutput, readLayout } from '../output/output.ts';
import { exitCodes } from '../verdict.ts';

const catalogue: Catalogue<string> = {
  command: 'presets',
  noun: 'preset name',
  example: 'payments-ledger',
  names: presetNames(),
  find: (name) => presetTexts.get(name),
};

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
  run: ({ show, NAME }, io) => {
    io.stdout.write(selectEntry(catalogue, show, NAME) ?? renderPresetList(io));
    return exitCodes.fine;
  },
});

function renderPresetList(io: Io): string {
  const descriptions = presetNames().map((name) => [name, readDescription(name)] as const);
  return renderPresets(descriptions, readLayout({}, io, openOutput(undefined, io)));
}

/** The `description` field of a preset, on one line. */
function readDescription(name: string): string {
  const document: unknown = parse(presetTexts.get(name) ?? '');
  if (typeof document !== 'object' || document === null || !('description' in document)) return '';
  return String(document.description).trim().replaceAll(/\s+/g, ' ');
}
