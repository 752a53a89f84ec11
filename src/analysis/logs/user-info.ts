/** In a list, a host and port may precede the `@` of a later address. An image has a digest. */
const USER_INFO = /(?<=:\/\/)(?![\w.-]{1,253}:\d{1,5},)[^\s/"]{1,300}@(?!sha256:)/g;

/** Drops the user name and password from every URL, so that no output can show them. */
export const withoutUserInfo = (text: string): string =>
  text.includes('@') ? text.replaceAll(USER_INFO, '') : text;
