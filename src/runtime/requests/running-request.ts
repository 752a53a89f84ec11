/** One of the user's requests, from its first call until its process exits. */

import { millis } from '#base/brand.ts';
import { subcommandOf } from '#runtime/frame/command-line.ts';
import { activityOf } from '#runtime/frame/labels.ts';
import type { Attempt } from '#runtime/requests/attempt.ts';
import type { Wait } from '#runtime/requests/wait.ts';

/** Interval at which a running request's obstacle is looked up. */
export const SAMPLE_MICROS = millis(100);

/** Commands that make a single write. Others, such as `lock`, make several. */
const WRITE_COMMANDS = new Set(['put', 'del', 'txn', 'compaction', 'lease grant', 'lease revoke']);

const ENDLESS_COMMANDS = new Set(['lock', 'elect']);

/** Mutable. Checkpoints store these fields. */
export interface RunningRequest {
  readonly label: string;
  readonly isSingleWrite: boolean;
  /** Set if the program's timers only pace its reconnections. */
  readonly hasNoTimeout?: boolean;
  /** The latest one for each member, oldest first. */
  attempts: readonly Attempt[];
  /** Whether its program has given up on a call when a timer fired. */
  hasTimedOut: boolean;
  sampledAt: number;
  /** Whether a member has served it, so that a later wait is a reconnection. */
  hasConnected?: true;
  /** Set while it waits without a timeout. */
  wait?: Wait | undefined;
}

export const newRequest = (argv: readonly string[]): RunningRequest => ({
  label: activityOf(argv),
  isSingleWrite: argv[0] === 'curl' || WRITE_COMMANDS.has(subcommandOf(argv)),
  hasNoTimeout: ENDLESS_COMMANDS.has(subcommandOf(argv)),
  attempts: [],
  hasTimedOut: false,
  sampledAt: -SAMPLE_MICROS,
});
