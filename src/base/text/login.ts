/** A user's credentials, written as `NAME:PASSWORD`. */

export const isLogin = (text: string): boolean => /^[^:]+:./s.test(text);

/** Splits at the first colon, as etcdctl does. */
export function splitLogin(login: string): { readonly name: string; readonly password: string } {
  const colon = login.indexOf(':');
  return { name: login.slice(0, colon), password: login.slice(colon + 1) };
}
