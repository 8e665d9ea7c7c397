import { type ChildProcess, spawn } from 'node:child_process';
import * as v from 'valibot';
import { expect } from 'vitest';
import { type DrillDocument, drillSchema } from '../../../src/tools/drill/document.ts';
import { starter } from '../../cli/built-program.ts';
import type { Outcome } from '../../cli/program.ts';

export type Flags = Readonly<Record<string, string | number | true>>;

/** Starts `drill` in the built CLI. */
export function startDrill(
  flags: Flags,
  program = starter,
): { readonly child: ChildProcess; readonly done: Promise<Outcome> } {
  const args = Object.entries(flags).flatMap(([name, value]) => [
    `--${name}`,
    ...(value === true ? [] : [String(value)]),
  ]);
  const child = spawn(process.execPath, [program, 'drill', ...args]);
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (text: Buffer) => (output.stdout += text.toString()));
  child.stderr.on('data', (text: Buffer) => (output.stderr += text.toString().replaceAll(/\s+/g, ' ')));
  return {
    child,
    done: new Promise((resolve) => child.once('close', (code) => resolve({ code: code ?? -1, ...output }))),
  };
}

/** Runs a drill in which the design must skip duplicates and apply every message once. */
export async function runPassingDrill(flags: Flags): Promise<DrillDocument> {
  const { code, stdout, stderr } = await startDrill({ seed: 7, format: 'json', ...flags }).done;
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const document = v.parse(drillSchema, JSON.parse(stdout));
  expect(document.design).toMatchObject({ appliedTwice: 0, lost: 0, deadLettered: 0, unfinished: 0 });
  expect(document.design.refused).toBeGreaterThan(0);
  return document;
}
