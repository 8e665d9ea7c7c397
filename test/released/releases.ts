import { fileURLToPath } from 'node:url';

/** Each folder holds what one release shipped or wrote. Never edit those files: a failure there breaks an upgrade. */
export const releases = [
  'dcaf93a',
  'a67adf6',
  '0cf7ee7',
  '7136128',
  '26f382f',
  '58a444e',
  '35b5c4e',
  'd42d6b7',
  '0c70d16',
  '2e9fac2',
];

export const locateRelease = (release: string): string => fileURLToPath(new URL(release, import.meta.url));
