/** A setting or part of a connection string that holds a credential, up to its value. */
const credentialKey =
  /(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|jaas\.config|(?:api|access|account|private)[._-]?key)\s*=/i;

/** The start of an address without a scheme, as in `app:PASSWORD@db/shop`. */
const bareUser = /(?:^|=)(?=[\w.-]{1,64}:[^\s/\\]{1,256}@[\w[(])/;

const scheme = /\w\w:\/+/;

/** What follows the scheme of a URL with a login. An unescaped password can have any character, even a slash. */
const login = /^[^/]*@|^[^/:]*:.*@|[?&;][\w.-]{0,40}(?:pass|pwd|secret|token|key|sig)/is;

function findEnd(pattern: RegExp, text: string): number {
  const match = pattern.exec(text);
  return match === null ? Infinity : match.index + match[0].length;
}

/**
 * Masks the password in a value that a user gave. Everything from the place where it may start is hidden, because a
 * password that was not escaped has no certain end.
 */
export function hidePassword(value: string): string {
  const address = findEnd(scheme, value);
  const start = Math.min(
    findEnd(credentialKey, value),
    findEnd(bareUser, value),
    login.test(value.slice(address)) ? address : Infinity,
  );
  return start < value.length ? `${value.slice(0, start)}***` : value;
}
