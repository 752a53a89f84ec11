/**
 * The saved state that a run file carries next to its commands, because another engine version may
 * replay them differently. An idle three-member cluster takes 10,000 to 20,000 characters. The
 * state is untrusted input: if it is too large or corrupt, the commands are replayed instead.
 */

import { deflateSync } from 'fflate';
import { fromBase64url, toBase64url } from '#runtime/share/base64url.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { inflate } from '#runtime/share/inflate.ts';
import { sealCheckpoint, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import type { StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import { DecodeError } from '#base/codec.ts';
import { checkpointSize } from '#sim/simulator/checkpoint.ts';

/** Maximum uncompressed state size. Larger runs rely on their commands alone. */
const STATE_BYTES_MAX = 2 * 1024 * 1024;

/** Encodes a checkpoint without its UI state. Returns undefined if it is too large. */
export function stateToText({ at, checkpoint }: StoredCheckpoint): string | undefined {
  // Encoding a huge state only to discard it could exhaust the memory. The size is an estimate.
  if (checkpointSize(checkpoint) > 2 * STATE_BYTES_MAX) return undefined;
  const bytes = sealCheckpoint({ at, checkpoint, view: undefined });
  return bytes.length > STATE_BYTES_MAX ? undefined : toBase64url(deflateSync(bytes));
}

function stateFromText(text: string): StoredCheckpoint | undefined {
  const packed = fromBase64url(text);
  const bytes = packed === undefined ? '' : inflate(packed);
  if (typeof bytes === 'string') return undefined;
  try {
    return { ...unsealCheckpoint(bytes, 'state'), view: undefined };
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/** Converts a shared run to a stored run. Returns undefined if it has no usable state. */
export function sharedToStoredRun(run: RunExport): StoredRun | undefined {
  const { spec, head, state, branches } = run;
  const kept = state === undefined ? undefined : stateFromText(state);
  if (kept === undefined || head === undefined || kept.at > head.at) return undefined;
  const present = { now: head.at, played: kept.at, paused: true };
  return {
    spec,
    present,
    checkpoint: kept,
    newest: kept,
    origin: undefined,
    branches,
    takeOver: undefined,
  };
}
