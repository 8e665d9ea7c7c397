import { join } from 'node:path';
import { type Browser, chromium, firefox } from 'playwright-core';
import { programPath } from '../../scripts/integration/tools.mjs';
import { byEffort } from '../effort.ts';

/** These keep the browser from contacting anything on its own. */
const flags = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export type BrowserName = 'Chromium' | 'Firefox';

/** The browsers of the main tests. test/install-tools.ts lists their files. */
export const browserNames = byEffort<readonly BrowserName[]>(['Chromium'], ['Chromium', 'Firefox']);

export function startBrowser(name: BrowserName = 'Chromium'): Promise<Browser> {
  if (name === 'Chromium')
    return chromium.launch({ executablePath: programPath('chromium-headless-shell'), args: flags });
  const executablePath = programPath('firefox');
  // This channel drives an unpatched Firefox. It does not look for its libraries in its conda prefix.
  const env = { ...process.env, LD_LIBRARY_PATH: join(executablePath, '../../lib') };
  return firefox.launch({
    channel: 'moz-firefox',
    executablePath,
    env,
    firefoxUserPrefs: { 'dom.events.testing.asyncClipboard': true },
  });
}
