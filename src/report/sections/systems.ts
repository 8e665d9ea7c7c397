import type { Plan } from '../../model/index.ts';
import type { HopCoverage } from '../../model/inputs.ts';
import type { Cell, Section, TableColumn } from '../content.ts';

const columns: readonly TableColumn[] = ['role', 'system', 'producer side', 'consumer side', 'effect'].map((head) => ({
  head,
  align: 'left',
}));

const words: Readonly<Record<HopCoverage, string>> = {
  removed: 'removed',
  'removed-within-window': 'removed within window',
  left: 'not removed',
  'not-applicable': '–',
};

/** The systems that the profile names: what each does about the duplicates of a hop, and where its guarantee ends. */
export function systemsSection({ systems }: Plan): Section | undefined {
  if (systems.length === 0) return undefined;
  const rows = systems.map(({ role, name, hops }): Cell[] => [
    role,
    name,
    words[hops.hop1],
    words[hops.hop2],
    words[hops.hop3],
  ]);
  // The same system in two roles has one boundary.
  const boundaries = new Map(systems.map(({ name, boundary }) => [name, boundary]));
  const items = [...boundaries].map(([about, text]) => ({ mark: '•', about, text }));
  return {
    title: 'Systems',
    blocks: [
      { kind: 'heading', text: 'Duplicates that each system removes' },
      { kind: 'table', columns, rows },
      { kind: 'heading', text: 'Limits of their guarantees' },
      { kind: 'list', items },
    ],
  };
}
