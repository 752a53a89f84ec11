/** Reads a solution from a file that the student chose or dropped. */

import { decodeStrictly } from '#base/files/encoding.ts';
import { CODE_KIB_MAX } from '#web/features/build-raft/saved/code-link.ts';

export type CodeFile =
  | { readonly type: 'ok'; readonly code: string }
  | { readonly type: 'error'; readonly problem: 'wrongType' | 'tooLarge' | 'unreadable' };

export const CODE_EXTENSIONS = ['.ts', '.mts', '.js', '.mjs', '.txt'];

export async function readCodeFile(file: File): Promise<CodeFile> {
  if (!CODE_EXTENSIONS.some((extension) => file.name.toLowerCase().endsWith(extension)))
    return { type: 'error', problem: 'wrongType' };
  if (file.size > CODE_KIB_MAX * 1024) return { type: 'error', problem: 'tooLarge' };
  const buffer = await file.arrayBuffer().catch(() => undefined);
  const code = buffer && decodeStrictly(new Uint8Array(buffer));
  return code === undefined ? { type: 'error', problem: 'unreadable' } : { type: 'ok', code };
}
