import { writeFileSync } from 'node:fs';
import type { Reporter } from 'vitest/node';

/** Writes the seconds that each file took. The JSON report leaves out its import and its hooks, which can take longest. */
export const recordFileTimes = (file: string): Reporter => ({
  onTestRunEnd: (modules) => {
    const times = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return [module.relativeModuleId, (collectDuration + duration) / 1000];
    });
    writeFileSync(file, JSON.stringify(times));
  },
});
