/** Checks that a task preserved every acknowledged value that was not deliberately deleted. */

import type { TimedCommand } from '#sim/commands/spec.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

/** Mod revision by key. */
export type KeyRevisions = ReadonlyMap<string, number>;

/** More than any lesson uses. */
const KEYS_MAX = 10_000;
const ALL = {
  type: 'keys',
  key: utf8('\0'),
  rangeEnd: utf8('\0'),
  revision: 0,
  limit: KEYS_MAX,
} as const;

/**
 * Returns the keys of the most up-to-date member. Prefers the leader, whose state is authoritative.
 */
export async function keysOf(run: LiveRun): Promise<KeyRevisions | undefined> {
  const running = run.sim.core.slots.filter(
    ({ life, status }) => life === 'up' && status !== undefined,
  );
  const rank = ({ status }: (typeof running)[number]): number =>
    (status?.role === 'leader' ? 1e15 : 0) + (status?.revision ?? 0);
  const [newest] = running.sort((a, b) => rank(b) - rank(a));
  if (newest === undefined) return undefined;
  const answer = await run.ask(newest.actor, ALL);
  if (answer === undefined) return undefined;
  return new Map(answer.keys.map(({ key, modRevision }) => [fromUtf8(key), Number(modRevision)]));
}

/** Returns whether the learner ran a command that may deliberately delete keys. */
const mayDelete = (commands: readonly TimedCommand[]): boolean =>
  commands.some(
    ({ command }) =>
      command.type === 'start' &&
      command.argv.some((word) => /^(del|txn|revoke)$|deleterange|txn$/.test(word)),
  );

/** Returns the keys that have disappeared or reverted to an older revision. */
export const lostKeys = (
  before: KeyRevisions,
  now: KeyRevisions,
  commands: readonly TimedCommand[],
): readonly string[] =>
  [...before]
    .filter(([key, revision]) => (now.get(key) ?? (mayDelete(commands) ? revision : 0)) < revision)
    .map(([key]) => key);
