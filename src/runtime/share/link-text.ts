/** Percent-encodes a user's text. A link cannot carry a lone surrogate, which becomes U+FFFD. */
export const encodeLinkText = (text: string): string =>
  encodeURIComponent(text.replaceAll(/\p{Surrogate}/gu, '\ufffd'));
