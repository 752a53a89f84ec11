/**
 * Restores the original wording of the help of etcdctl, etcdutl and etcd, only so that stored runs
 * and links replay with the same hash. Program output is part of the trace, so the trace and other
 * simulated programs get that wording.
 *
 * legacy-help.json maps each current description to its original. Never change an original.
 */

import { decodeLossless, encodeLossless, type Bytes } from '#base/bytes.ts';
import LEGACY from '#terminal/help/legacy-help.json' with { type: 'json' };

/** Returns help text in its original wording. */
export function withLegacyHelp(text: string): string {
  // Longest first, because one description may contain another.
  const rows = Object.entries(LEGACY).toSorted(([a], [b]) => b.length - a.length);
  const restore = (line: string): string => {
    const row = rows.find(([current]) => line.includes(current));
    return row === undefined ? line : line.replace(...row);
  };
  return text.split('\n').map(restore).join('\n');
}

export const legacyHelpBytes = (data: Bytes): Bytes =>
  encodeLossless(withLegacyHelp(decodeLossless(data)));
