/** Checks the order and number of a stream's keys, which needs no knowledge of the store. */

import {
  isSortedByChunk,
  type ActionResult,
  type ReadAction,
} from '#analysis/checker/history/operations.ts';
import type { ViolationMessage } from '#protocol/violation-messages.ts';
import { quotedKey } from '#analysis/checker/history/format.ts';

/** Describes a repeated, misplaced or missing key, if the result is from a stream and has one. */
export function streamFault(
  action: ReadAction,
  { streamed, count }: Extract<ActionResult, { readonly type: 'range' }>,
): ViolationMessage | undefined {
  if (streamed === undefined || isSortedByChunk(action)) return undefined;
  const { sent, misplaced } = streamed;
  if (misplaced !== undefined)
    return {
      kind: 'streamOutOfOrder',
      values: { key: quotedKey(misplaced.key), previous: quotedKey(misplaced.after) },
    };
  const expected = action.limit > 0 ? Math.min(action.limit, count) : count;
  return sent === expected ? undefined : { kind: 'streamMiscounted', values: { sent, expected } };
}
