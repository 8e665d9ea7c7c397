import { hostname } from 'node:os';
import { hasCode } from '../../files/system-error.ts';

/** The process that created a scratch directory. */
export interface RunOwner {
  readonly process: number;
  readonly host: string;
}

/** False only if the process is known to have ended, so that its directory can be removed. */
export function mayBeRunning({ process: id, host }: RunOwner): boolean {
  if (host !== hostname()) return true;
  try {
    process.kill(id, 0);
    return true;
  } catch (error) {
    // The process exists, but belongs to another user.
    return hasCode(error, 'EPERM');
  }
}
