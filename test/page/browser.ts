import { type Browser, chromium } from 'playwright-core';
import { programPath } from '../../scripts/integration/tools.mjs';

/** These keep the browser from contacting anything on its own. */
const flags = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export function startBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: programPath('chromium-headless-shell'), args: flags });
}
