/**
 * The state that a run was in when it was saved, in its file beside the commands: another version of the engine may
 * play those otherwise. An idle cluster of three takes 10 to 20 thousand characters. It comes from outside: what is too
 * large or damaged is not used, and the commands are played.
 */

import { deflateSync } from 'fflate';
import { fromBase64url, toBase64url } from '#runtime/share/base64url.ts';
import type { RunExport } from '#runtime/share/give-run.ts';
import { inflate } from '#runtime/share/inflate.ts';
import { sealCheckpoint, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import type { StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import { DecodeError } from '#base/codec.ts';

/** Bytes of a state, not packed: of a larger one the commands have to do. */
const STATE_BYTES_MAX = 2 * 1024 * 1024;

/** Undefined for one that is too large. What the page remembers is left out. */
export function stateToText({ at, checkpoint }: StoredCheckpoint): string | undefined {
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

/**
 * A run that was given away with its state, as if it had been stored here; undefined if it has none that can be used.
 */
export function givenAsStored({ spec, head, state }: RunExport): StoredRun | undefined {
  const kept = state === undefined ? undefined : stateFromText(state);
  if (kept === undefined || head === undefined || kept.at > head.at) return undefined;
  const present = { now: head.at, played: kept.at, paused: true };
  return {
    spec,
    present,
    checkpoint: kept,
    newest: kept,
    origin: undefined,
    branches: undefined,
    takeOver: undefined,
  };
}
