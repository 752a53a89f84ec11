/** Removes passwords and tokens from text. */

export const REDACTED = 'REDACTED';

/** Whether a flag or a value of this name is a secret. `--auth-token` only selects a token type. */
export const isSecretName = (name: string): boolean =>
  /(?:passw(?:or)?d|secret|token)s?$|^discovery$/i.test(name) && name !== 'auth-token';

/** In each pattern, the first group stays and the rest of the match is the secret. */
const SECRETS: readonly RegExp[] = [
  // Flags, variables, YAML, JSON and protobuf text. `auth token: ` is prose, followed by an error.
  // A quote inside the secret has more backslashes than the opening one.
  /((?:passw(?:or)?d|secret|(?<! )token| token(?==))(?:\\{0,3}["'])?(?:=|: {0,8})(\\{0,3})")(?!\2")[^]+?(?=(?<!\\)\2"|$)/gi,
  /((?:passw(?:or)?d|secret|token)(?:=|: {0,8})')[^']+/gi,
  /((?:passw(?:or)?d|secret|token)=|(?:(?<! )password|(?:^| {2})password|[-_]secret|[-_]token): {1,8})[^\s"'\\]\S*/gi,
  /(--[\w-]{0,40}(?:password|token) {1,8})(?:"[^"]*"|'[^']*'|[^\s-]\S*)/gi,
  /(\b(?:Bearer|Basic) )[\w+/=.-]{8,}/g,
  /(:\/\/[^\s/:@]{0,200}:)[^\s/]{1,200}(?=@)/g,
  /((?:--user[= ]| -u |ETCDCTL_USER(?:NAME)?(?:=|: ))["']?[^\s:]{1,200}:)[^\s"']+/g,
  /(discovery\.etcd\.io\/)\w+/g,
  // A JSON web token, and etcd's simple token (auth/simple_token.go), which 3.3 logs in prose.
  /(^|[^\w-])eyJ[\w-]+(?:\.[\w-]*){0,2}/g,
  /(^|\W)[A-Za-z]{16}\.\d+\b/g,
  /(invalid auth token: |deleting token )\S+/g,
  // A stored value in a slow request. It may contain anything, including quotes.
  /(\b(?:Val|PrevValue|value):\\{0,3}")[^]*?(?= with result "[^"]*" took too long \([^()]*\) to execute$|$)/g,
  // A long v2 request is quoted without its middle, which may have included `Val:`.
  /(\bMethod:\\{0,3}"(?:PUT|POST|DELETE)[^…]{0,400}…)[^]*?(?= with result "[^"]*" took too long \([^()]*\) to execute$|$)/g,
];

export const redactSecrets = (text: string): string =>
  SECRETS.reduce((rest, pattern) => rest.replaceAll(pattern, `$1${REDACTED}`), text);
