import type { Rule } from './rule.ts';

export const cleanupRunRules: readonly Rule[] = [
  {
    id: 'cleanup.does-not-converge',
    level: 'failure',
    concerns: 'deletes',
    when: 'Each cleanup run deletes less than the previous one, and expired rows remain.',
    check: ({ value }) => {
      const left = value('cleanup.left');
      const toCome = value('cleanup.stillToCome');
      if (left === undefined || toCome === undefined || left <= toCome) return undefined;
      const rate = value('cleanup.lastRate');
      return {
        message: `Cleanup does not converge: each run deletes {cleanup.runRatio} times as much as the previous one, so all future runs delete {cleanup.stillToCome}, while {cleanup.leftShare} of the expired rows ({cleanup.left}) remain.${rate === undefined ? '' : ' At its latest rate it deletes {cleanup.lastRate}, while {cleanup.insertsPerDay} expire.'}`,
        figures: [
          'cleanup.leftShare',
          'cleanup.left',
          'cleanup.runRatio',
          'cleanup.stillToCome',
          ...(rate === undefined ? [] : (['cleanup.lastRate', 'cleanup.insertsPerDay'] as const)),
        ],
        advice:
          'Check whether a cursor, sampling or a filter on a changing column skips rows. Delete oldest first until no expired row remains.',
      };
    },
  },
  {
    id: 'cleanup.outage-never-drains',
    level: 'failure',
    concerns: 'deletes',
    when: 'Cleanup cannot catch up after an outage.',
    applies: ({ value }) => {
      const rows = value('cleanup.outageRows') ?? 0;
      const ceiling = value('cleanup.ceiling');
      return rows > 0 && ceiling !== undefined && value('cleanup.outageDrainTime') === undefined;
    },
    message:
      'After {inbox.retention.outage} without cleanup, a backlog of {cleanup.outageRows} ({cleanup.outageBytes}) never drains: cleanup deletes at most {cleanup.ceiling}, and {inbox.insertsPerSecond} are inserted.',
    figures: ['cleanup.outageRows', 'cleanup.outageBytes', 'cleanup.ceiling', 'inbox.insertsPerSecond'],
    advice: 'Raise cleanup capacity well above the insert rate, or drop partitions.',
  },
];
