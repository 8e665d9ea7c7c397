import { isInputPath } from '../inputs/ids.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import { outboxAsInbox } from '../delivery/relay.ts';
import type { StoreModel } from './store-model.ts';

const names = /[A-Za-z]\w*(?:\.\w+)+/g;

/**
 * What the model of a store calls something of the inbox, said of the outbox; what is of neither keeps its name.
 * @param store the store whose own numbers the name may be one of
 */
function ofOutbox(name: string, store: string | undefined): string {
  if (name === 'window.requested' || name === 'inbox.window') return 'outbox.rowRetention';
  if (name.startsWith('inbox.')) return name.replace('inbox.', 'outbox.');
  const isOfTable = [store, 'cleanup'].some((start) => start !== undefined && name.startsWith(`${start}.`));
  return isOfTable ? `outbox.${name}` : name;
}

/** A figure of the inbox, said of the outbox. */
export const figureOfOutbox = (figure: FigureDeclaration, store?: string): FigureDeclaration => ({
  ...figure,
  label: `outbox: ${figure.label}`,
  expression: figure.expression.replaceAll(names, (name) => ofOutbox(name, store)),
  note: figure.note.replaceAll('inbox', 'outbox'),
});

/** The numbers that the model of a store derives from the columns of a table, derived from those of the outbox. */
export const derivedOfOutbox = (
  derived: Readonly<Record<string, DerivedInput>>,
  store?: string,
): Record<string, DerivedInput> =>
  Object.fromEntries(
    Object.entries(derived)
      .filter(([name]) => ofOutbox(name, store) !== name)
      .map(([name, input]) => [
        ofOutbox(name, store),
        {
          ...input,
          label: `outbox: ${input.label}`,
          note: input.note.replaceAll('inbox', 'outbox'),
          from: [
            ...input.from.map((path) => ofOutbox(path, store)).filter(isInputPath),
            'outbox.payload',
            'outbox.mark',
            'outbox.claim',
            'outbox.claimLease',
            'outbox.flushInterval',
            'producer.system',
          ],
          value: (profile) => input.value(outboxAsInbox(profile)),
        },
      ]),
  );

/** The figures of a store that these need, all the way down, said of the outbox. */
function figuresOfOutbox(store: StoreModel, wanted: readonly string[]): Record<string, FigureDeclaration> {
  const figures: Record<string, FigureDeclaration> = {};
  const take = (id: string): void => {
    const figure = store.figures[id];
    const name = ofOutbox(id, store.id);
    if (figure === undefined || name in figures) return;
    figures[name] = figureOfOutbox(figure, store.id);
    for (const read of figure.expression.match(names) ?? []) take(read);
  };
  for (const id of wanted) take(id);
  return figures;
}

/** What a store makes of an outbox: its model of an inbox, and what it adds for rows that are marked and read. */
export function outboxIn(store: StoreModel): Readonly<Record<string, FigureDeclaration>> {
  // An outbox row is written in the transaction of a business change, which Redis does not have.
  if (store.id === 'redis') return {};
  const own = store.outbox ?? {};
  const rowBytes = store.replaces['inbox.bytesPerRow'];
  const bytes = rowBytes && { 'outbox.bytesPerRow': figureOfOutbox(rowBytes, store.id) };
  const read = Object.values({ ...bytes, ...own }).flatMap(({ expression }) => expression.match(names) ?? []);
  const wanted = Object.keys(store.figures).filter((id) => read.includes(ofOutbox(id, store.id)));
  return { ...figuresOfOutbox(store, wanted), ...bytes, ...own };
}
