import { functionsHostKind } from '../../../systems/service-bus-settings.ts';
import { type SettingsSection, sectionOf } from '../section.ts';
import { entriesOf, findIgnoringCase, type TextDocument } from '../tree.ts';

/** The Service Bus extension in `host.json`, with the timeout and retries that all functions of the app share. */
export function findHostSection({ node, file }: TextDocument): SettingsSection | undefined {
  // Version 1 of the runtime has no `extensions` key.
  const body =
    findIgnoringCase(node, 'extensions', 'serviceBus') ??
    (file.endsWith('host.json') ? findIgnoringCase(node, 'serviceBus') : undefined);
  if (body?.kind !== 'mapping') return undefined;
  const shared = entriesOf(node).filter(({ key }) => /^(?:functionTimeout|retry)$/i.test(key));
  return sectionOf(functionsHostKind, { ...body, entries: [...shared, ...body.entries] }, { name: 'serviceBus' });
}
