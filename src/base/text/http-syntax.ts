/** The characters that Go's HTTP servers accept in a request (RFC 9110, sections 5.5 and 5.6.2). */

/** Returns whether the text is a valid method or header name. */
export const isHttpToken = (text: string): boolean => /^[\w!#$%&'*+.^`|~-]+$/.test(text);

/** Returns whether the text has no control character other than a tab. */
export const isHeaderValue = (text: string): boolean => !/[^\t -~\x80-\uffff]/.test(text);

/** Returns whether a request target has neither a space nor a control character. */
export const isTargetText = (text: string): boolean => !/[^!-~\x80-\uffff]/.test(text);

export const HTTP_VERSIONS = ['1.0', '1.1', '2'] as const;
export type HttpVersion = (typeof HTTP_VERSIONS)[number];
