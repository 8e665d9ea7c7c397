const backups = 'bak|bkp|bk|backup|old|orig|original|copy|save|swp|tmp|rej|disabled|rpm(?:save|new)|dpkg-[a-z]+';
const examples = 'example|sample|dist';

/** `a.yml.bak`, `a.yml_old2` and `a.bak.yml`, but not the queue in `backup.yml` or `db-backup.yml`. */
const matchMarker = (words: string): RegExp =>
  new RegExp(`\\.(?:[a-z]+[-_](?:${words})[-_.\\d]*|(?:${words})[-_.\\d]*(?:\\.[a-z]+)?)$`, 'i');

const [backupName, exampleName] = [matchMarker(backups), matchMarker(examples)];

/** What editors and file managers leave, including the `._` files of macOS. */
const leftovers = /~$|\/(?:\.?#|\._)[^/]*$|\/copy of [^/]*$| copy(?: \d+| \(\d+\))?\.\w+$/i;

/** Endings that mark a copy only if the file without them exists too. */
const besideOriginal: readonly (readonly [what: string, ending: RegExp])[] = [
  ['an example', /[-_](?:example|sample)(?=\.\w+$)|\.(?:template|tmpl|tpl)$/i],
  ['a backup', /(?:[-_](?:bak|bkp|old|orig|copy)\d*| \(\d+\))(?=\.\w+$)/i],
  ['a backup', /(?<=\.(?:ya?ml|json|properties|conf|ini|tf|tfvars))\.(?!json$)[^/]+$/i],
];

/**
 * Whether a path names "a backup" or "an example".
 * @param path from the directory that was searched, with a leading slash
 */
export function classifyCopy(path: string, exists: (path: string) => boolean): string | undefined {
  // `com/example` is a Java package.
  if (/(?<!\/(?:com|org))\/_?(?:examples?|samples?)\//i.test(path)) return 'an example';
  if (/(?<!\/(?:modules|services|apps|charts))\/(?:[._]?(?:backups?|bak|old)|[^/]+\.(?:bak|old|orig))\//i.test(path))
    return 'a backup';
  // Terraform and migration tools load such files whatever their names are.
  if (/\.(?:tf|auto\.tfvars)(?:\.json)?$|\/V?\d[^/]*\.sql$/.test(path)) return undefined;
  if (exampleName.test(path)) return 'an example';
  if (backupName.test(path) || leftovers.test(path)) return 'a backup';
  return besideOriginal.find(([, ending]) => ending.test(path) && exists(path.replace(ending, '')))?.[0];
}
