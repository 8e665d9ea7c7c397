import { findWindowInput, keepsKeysForever } from '../model/index.ts';
import { isStated, type Profile } from '../model/inputs.ts';
import { printExact } from '../units/index.ts';

/**
 * Rounds to whole days, hours or minutes if that changes the value by at most 1%. Table statistics miss the very oldest
 * and newest rows, so a retention of 7 days would otherwise appear slightly too short.
 */
function roundRetention(seconds: number): number {
  const unit = [86_400, 3600, 60].find((each) => seconds >= 0.99 * each) ?? 1;
  const whole = Math.round(seconds / unit) * unit;
  return Math.abs(whole - seconds) <= 0.01 * seconds ? whole : seconds;
}

/**
 * Sets the dedup window to the measured retention, unless the window is stated. The measurement also overrides a
 * framework's default retention.
 */
export function withMeasuredWindow(profile: Profile): Profile {
  const measured = profile.inputs.get('inbox.measured.retention');
  if (typeof measured?.value !== 'number' || keepsKeysForever(profile)) return profile;
  const path = findWindowInput(profile);
  if (isStated(profile, path)) return profile;
  const value = roundRetention(measured.value);
  const inputs = new Map(profile.inputs);
  if (!isStated(profile, 'inbox.rowRetention')) inputs.delete('inbox.rowRetention');
  inputs.set(path, { path, value, written: printExact(value, 's'), origin: measured.origin, isMeasured: true });
  return { ...profile, inputs };
}
