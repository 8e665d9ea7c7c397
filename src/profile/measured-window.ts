import { findWindowInput, keepsKeysForever } from '../model/index.ts';
import { isStated, type Profile } from '../model/inputs.ts';
import { printExact } from '../units/index.ts';

/** Statistics miss the very oldest and newest rows, which must not turn 7 days into a window that is too short. */
function roundRetention(seconds: number): number {
  const unit = [86_400, 3600, 60].find((each) => seconds >= 0.99 * each) ?? 1;
  const whole = Math.round(seconds / unit) * unit;
  return Math.abs(whole - seconds) <= 0.01 * seconds ? whole : seconds;
}

/** Unless a window is stated, it is the retention that was measured. The default retention of a framework yields too. */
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
