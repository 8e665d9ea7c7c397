import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { profileSources, readProfile } from '../../../files/profile-files.ts';
import type { Profile } from '../../../model/inputs.ts';
import { InputError, loadProfile, type ProfileSources, type ProfileText } from '../../../profile/index.ts';
import { nameKey } from '../../../profile/input-names.ts';
import { readFileChain } from '../../../profile/layers.ts';
import { readRate } from '../../../profile/peak-rate.ts';
import { observeCommentPrefix } from '../../../profile/tree.ts';
import { writeValue } from '../../../profile/written-value.ts';
import type { ObserveDocument } from '../../../tools/observe/document.ts';
import type { Update } from '../../../tools/observe/profile-update.ts';
import { listUpdates } from '../../../tools/observe/profile-values.ts';
import type { Repeats } from '../../../tools/observe/repeats.ts';
import { observeTitle } from '../../../tools/observe/report/sections.ts';
import type { Io } from '../../io.ts';
import { openOutput } from '../../output/output.ts';
import { Configuration, requestSettings } from '../../profile/settings-files.ts';

/** Saves the measured values, and returns the messages to print. */
type ProfileWriter = (document: ObserveDocument, repeats: Repeats) => Promise<readonly string[]>;

/** Loads the profile as it would be with another text. */
type Load = (text: string) => Profile;

/**
 * Checks the profile of `--write` before a long read, and returns a function that updates it as it is by then.
 * @throws InputError, at either time, if the profile is invalid or cannot be written.
 */
export async function openProfileWriter(file: string, io: Io): Promise<ProfileWriter> {
  await openProfile(file, io);
  return async (document, repeats) => {
    const { name, text, profile, peakRate, load, write } = await openProfile(file, io);
    const updates = listUpdates(document, repeats, profile, peakRate);
    const comment = observeCommentPrefix + observeTitle(document);
    const merged = mergeUpdates({ name, text }, updates, comment, load);
    write(merged.text);
    return merged.messages;
  };
}

interface OpenProfile extends ProfileText {
  readonly profile: Profile;
  readonly peakRate: number | undefined;
  readonly load: Load;
  readonly write: (text: string) => void;
}

async function openProfile(file: string, io: Io): Promise<OpenProfile> {
  const { write } = openOutput(file, io, { editsInPlace: true, flag: '--write' });
  // The files are recorded as inputs, so that no report replaces them.
  const sources = profileSources(io.cwd, io.filesRead);
  const read = (): ProfileText =>
    existsSync(resolve(io.cwd, file)) ? readProfile(file, io.cwd, io.filesRead) : { name: file, text: '' };
  const settings = await new Configuration({}, io, sources).selectVariant({ profile: read() });
  // Configuration files take time to read, so the text to update is read after them.
  const current = read();
  // A profile that is empty, or has a peak rate without a throughput, becomes valid with the log's throughput.
  const base = loadProfile({ values: { workload: { throughput: '1/day' } } }, sources);
  const load: Load = (text) => {
    const profile = { name: current.name, text };
    const isEmpty = parseDocument(text).contents === null;
    return isEmpty ? base : loadProfile({ profile, base, ...requestSettings(settings) }, sources);
  };
  return { ...current, profile: load(current.text), peakRate: findPeakRate(current, sources), load, write };
}

/** The peak in msg/s, if it is written as a rate. A base file with its own throughput passes it on as a factor. */
function findPeakRate(profile: ProfileText, sources: ProfileSources): number | undefined {
  const layers = readFileChain(profile, sources).layers.map(({ byPath }) => byPath);
  const layer = layers.find((each) => each.has('workload.peakFactor'));
  if (layer !== layers[0] && layer?.has('workload.throughput') === true) return undefined;
  return readRate(layer?.get('workload.peakFactor')?.written ?? '');
}

/** Writes the updates into the text, except those that contradict another input of the profile. */
function mergeUpdates(
  { name, text: original }: ProfileText,
  updates: readonly Update[],
  comment: string,
  load: Load,
): { readonly text: string; readonly messages: readonly string[] } {
  let text = original;
  const saved: string[] = [];
  const notes: string[] = [];
  // A new key is inserted at the top of its section, so writing the values in reverse preserves their order.
  for (const { values, messages = [] } of updates.toReversed()) {
    const entries = Object.entries(values).flatMap(([path, value]) =>
      value === undefined ? [] : [{ path, value, comment, commentPrefix: observeCommentPrefix }],
    );
    const keys = entries.map(({ path }) => nameKey(path));
    const updated = entries.reduceRight((current, entry) => writeValue(name, current, entry), text);
    try {
      load(updated);
      text = updated;
      saved.unshift(...keys);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const attempted = entries.map(({ path, value }) => `${nameKey(path)}: ${value}`).join(', ');
      notes.unshift(`Did not save ${attempted}, because ${error.faults.map(({ message }) => message).join('; ')}.`);
    }
    notes.unshift(...messages.filter((message) => message !== false));
  }
  return { text, messages: [`Updated ${name}: ${saved.join(', ') || 'no change'}.`, ...notes] };
}
