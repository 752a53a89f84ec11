/** Encodes bytes as unpadded base64url (RFC 4648 §5). */

import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';

export const toBase64url = (bytes: Bytes): string =>
  base64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Returns undefined if the text is not valid base64url. */
export function fromBase64url(text: string): Bytes | undefined {
  if (/[^\w-]/.test(text)) return undefined;
  const standard = text.replaceAll('-', '+').replaceAll('_', '/');
  const read = fromBase64(standard.padEnd(4 * Math.ceil(text.length / 4), '='));
  return read.type === 'ok' ? read.bytes : undefined;
}
