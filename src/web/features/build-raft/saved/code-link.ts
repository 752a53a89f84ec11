/**
 * Code in a link's fragment, which browsers do not send to the server: `#code=DATA&step=3`. DATA is
 * UTF-8, compressed in the zlib format and encoded as unpadded base64url.
 */

import { CODE_FRAGMENT } from '#web/store/navigation/route.ts';
import { stageOf, type Stage } from '#web/features/build-raft/saved/saved-work.ts';

/** The limit for a file or the code in a link. A complete solution has about 10 KiB. */
export const CODE_KIB_MAX = 256;
const CODE_BYTES_MAX = CODE_KIB_MAX * 1024;
/** Chat and mail programs cut longer links. */
const FRAGMENT_LENGTH_MAX = 32_000;

export type LinkedCode =
  | { readonly type: 'ok'; readonly code: string; readonly step: Stage }
  | { readonly type: 'error'; readonly problem: 'damaged' | 'tooLarge' };

/** Returns the fragment with its `#`, or undefined if the code is too long for a link. */
export async function encodeCodeLink(code: string, step: Stage): Promise<string | undefined> {
  const text = new Blob([code]);
  if (text.size > CODE_BYTES_MAX) return undefined;
  const packed = new Response(text.stream().pipeThrough(new CompressionStream('deflate')));
  const bytes = new Uint8Array(await packed.arrayBuffer());
  const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
  const fragment = `${CODE_FRAGMENT}${data}&step=${step}`;
  return fragment.length > FRAGMENT_LENGTH_MAX ? undefined : fragment;
}

/** Returns undefined as soon as the text exceeds the limit. Throws if the data is damaged. */
async function unpack(data: string): Promise<string | undefined> {
  const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
  const reader = new Blob([Uint8Array.from(binary, (char) => char.charCodeAt(0))])
    .stream()
    .pipeThrough(new DecompressionStream('deflate'))
    .getReader();
  const parts: BlobPart[] = [];
  let size = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    size += part.value.length;
    if (size > CODE_BYTES_MAX) return reader.cancel().then(() => undefined);
    parts.push(part.value);
  }
  return new Blob(parts).text();
}

export async function decodeCodeLink(fragment: string): Promise<LinkedCode> {
  if (fragment.length > FRAGMENT_LENGTH_MAX) return { type: 'error', problem: 'tooLarge' };
  const parameters = new URLSearchParams(fragment.slice(1));
  try {
    const code = await unpack(parameters.get('code') ?? '');
    if (code === undefined) return { type: 'error', problem: 'tooLarge' };
    const step = parameters.get('step');
    return { type: 'ok', code, step: stageOf(step) ?? stageOf(Number(step)) ?? 1 };
  } catch {
    return { type: 'error', problem: 'damaged' };
  }
}
