/**
 * Code in a link's fragment, which browsers do not send to the server: `#code=DATA&step=3`. DATA is
 * UTF-8, compressed in the zlib format and encoded as unpadded base64url. A failure adds
 * `&test=NAME&seed=7&failure=DATA`.
 */

import { formatFailureFile, type SavedFailure } from '#protocol/build-raft/failure-file.ts';
import { readFailure } from '#web/features/build-raft/saved/saved-failure.ts';
import { CODE_FRAGMENT } from '#web/store/navigation/route.ts';
import { stageOf, type Stage, type Work } from '#web/features/build-raft/saved/saved-work.ts';

/** The limit for a file or the code in a link. A complete solution has about 10 KiB. */
export const CODE_KIB_MAX = 256;
const CODE_BYTES_MAX = CODE_KIB_MAX * 1024;
/** Chat and mail programs cut longer links. */
const FRAGMENT_LENGTH_MAX = 32_000;
/** Beyond this, a link only names the failing run, and the reader's page repeats it. */
const LENGTH_WITH_REPLAY_MAX = 8000;

export interface SharedCode extends Pick<Work, 'step' | 'lastFailure'> {
  readonly code: string;
  readonly saved: SavedFailure | undefined;
}

export type LinkedCode =
  | ({ readonly type: 'ok' } & SharedCode)
  | { readonly type: 'error'; readonly problem: 'damaged' | 'tooLarge' };

/** Returns undefined if the text exceeds the limit. */
async function pack(text: string): Promise<string | undefined> {
  const blob = new Blob([text]);
  if (blob.size > CODE_BYTES_MAX) return undefined;
  const packed = new Response(blob.stream().pipeThrough(new CompressionStream('deflate')));
  const bytes = new Uint8Array(await packed.arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}

/** The replay comes last, so that a link that is cut short loses it first. */
async function withFailure(fragment: string, saved: SavedFailure): Promise<string> {
  const { test, seed } = saved.failure;
  const named = `${fragment}&${new URLSearchParams({ test, seed: String(seed) })}`;
  const data = await pack(formatFailureFile({ ...saved, source: undefined }));
  const whole = data === undefined ? named : `${named}&failure=${data}`;
  return whole.length > LENGTH_WITH_REPLAY_MAX ? named : whole;
}

/** Returns the fragment with its `#`, or undefined if the code is too long for a link. */
export async function encodeCodeLink(
  code: string,
  step: Stage,
  saved?: SavedFailure,
): Promise<string | undefined> {
  const data = await pack(code);
  if (data === undefined) return undefined;
  const plain = `${CODE_FRAGMENT}${data}&step=${step}`;
  const fragment = saved === undefined ? plain : await withFailure(plain, saved);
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

/** A replay that cannot be read costs nothing else, because the run can be repeated. */
async function failureIn(
  parameters: URLSearchParams,
  source: string,
): Promise<Pick<SharedCode, 'lastFailure' | 'saved'>> {
  const [test, seed] = [parameters.get('test'), parameters.get('seed') ?? ''];
  if (test === null || !/^-?\d{1,16}$/.test(seed))
    return { lastFailure: undefined, saved: undefined };
  const read = readFailure((await unpack(parameters.get('failure') ?? '').catch(() => '')) ?? '');
  return {
    lastFailure: { test, seed: Number(seed) },
    saved: read.type === 'ok' ? { ...read, source } : undefined,
  };
}

export async function decodeCodeLink(fragment: string): Promise<LinkedCode> {
  if (fragment.length > FRAGMENT_LENGTH_MAX) return { type: 'error', problem: 'tooLarge' };
  const parameters = new URLSearchParams(fragment.slice(1));
  try {
    const code = await unpack(parameters.get('code') ?? '');
    if (code === undefined) return { type: 'error', problem: 'tooLarge' };
    const step = parameters.get('step');
    return {
      type: 'ok',
      code,
      step: stageOf(step) ?? stageOf(Number(step)) ?? 1,
      ...(await failureIn(parameters, code)),
    };
  } catch {
    return { type: 'error', problem: 'damaged' };
  }
}
