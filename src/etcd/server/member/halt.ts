/** Converts errors to a member's halt reason and writes etcd's final log lines. */

import { AssertionError } from '#base/assert.ts';
import { DecodeError } from '#base/codec.ts';
import { DiskError } from '#etcd/wal/disk.ts';
import type { Halt } from '#etcd/server/contract/step.ts';
import { CrashPointReached } from '#etcd/server/contract/crash-points.ts';
import type { LogLineName } from '#etcd/server/contract/log-lines.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import { StartError } from '#etcd/server/start/checks.ts';

/** Message prefix of an assertion failure forced by `play crash`, which is not a bug. */
export const FORCED_FAILURE = 'forced by play crash';

/** @throws the original error if it indicates a bug in the host instead of a member failure */
export function haltOf(error: unknown, out: Outbox): Halt {
  const cause = out.lastRaft ?? out.cause;
  // A killed process logs nothing.
  if (error instanceof CrashPointReached)
    return { type: 'crash-point', message: error.message, event: cause };
  if (error instanceof AssertionError)
    return {
      type: 'assertion',
      message: error.message,
      event: out.log('panic', {}, cause, error.message),
    };
  if (error instanceof DiskError)
    return {
      type: 'disk',
      message: error.message,
      event: out.log(lineOf(error), { error: error.message }, cause),
    };
  if (!(error instanceof StartError) && !(error instanceof DecodeError)) throw error;
  const { message } = error;
  // The etcd command logs these lines for any server failure.
  out.log('failed-to-start', { error: message }, cause);
  const hint = error instanceof StartError && error.hint !== undefined ? ` (${error.hint})` : '';
  return {
    type: 'start',
    message: `${message}${hint}`,
    event: out.log('start-failed', { error: message }, cause),
  };
}

/** Returns etcd's fatal log line for a disk error. */
function lineOf({ file }: DiskError): LogLineName {
  if (file === '') return 'commit-failed';
  return file.includes('snap/') ? 'save-snapshot-failed' : 'save-failed';
}
