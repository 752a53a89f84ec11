/** Defines which flags, variables and URLs hold a password. */

/** The pattern for the ending of a name whose value is a password. */
export const PASSWORD_NAME = 'passw(?:or)?d|passphrase';

/** The pattern for the ending of a name whose value is `NAME` or `NAME:PASSWORD`. */
export const LOGIN_NAME = 'user(?:name)?';

/** The pattern for curl's `-u`, which can follow other short options, as in `-su`. */
export const CURL_LOGIN_OPTION = '-[sSiILGNfkgvqZRO046#]*u';

/** Matches a URL up to the end of its password. The first group is the text before the password. */
export const URL_PASSWORD = /(:\/\/[^\s/:@]{0,200}:)[^\s/]{1,200}(?=@)/g;

/** `--no-password` is a switch. */
const PASSWORD = new RegExp(`(?<!(?:^|[-_])no[-_])(?:${PASSWORD_NAME})$`, 'i');
const LOGIN = new RegExp(`(?:^|[-_])${LOGIN_NAME}$`, 'i');

export type SecretKind = 'password' | 'login';

/** Returns what the value of a flag or a variable holds, if it can contain a password. */
export function secretKindOf(name: string): SecretKind | undefined {
  if (PASSWORD.test(name)) return 'password';
  return LOGIN.test(name) ? 'login' : undefined;
}
