/** What a task must leave as it is: every confirmed value that nobody deleted on purpose. */

import type { TimedCommand } from '#sim/run/spec.ts';
import type { KeysAnswer } from '#etcd/server/contract/inspection.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

/** Keys with the revision of their last write. */
export type Keys = ReadonlyMap<string, number>;

/** More than a lesson has. */
const KEYS_MAX = 10_000;
const ALL = {
  type: 'keys',
  key: utf8('\0'),
  rangeEnd: utf8('\0'),
  revision: 0,
  limit: KEYS_MAX,
} as const;

/** What the member holds that knows most. A leader comes first: what it has counts. */
export async function keysOf(run: LiveRun): Promise<Keys | undefined> {
  const running = run.sim.core.slots.filter(
    ({ life, status }) => life === 'up' && status !== undefined,
  );
  const rank = ({ status }: (typeof running)[number]): number =>
    (status?.role === 'leader' ? 1e15 : 0) + (status?.revision ?? 0);
  const [newest] = running.sort((a, b) => rank(b) - rank(a));
  if (newest === undefined) return undefined;
  const answer = (await run.ask(newest.actor, ALL)) as unknown as KeysAnswer | undefined; // the member's answer to such a question
  if (answer === undefined) return undefined;
  return new Map(answer.keys.map(({ key, modRevision }) => [fromUtf8(key), Number(modRevision)]));
}

/** A learner may delete what is theirs. */
const mayDelete = (commands: readonly TimedCommand[]): boolean =>
  commands.some(
    ({ command }) =>
      command.type === 'start' &&
      command.argv.some((word) => /^(del|txn|revoke)$|deleterange|txn$/.test(word)),
  );

/** Keys that were there and are gone, or are older than they were. */
export const lostKeys = (
  before: Keys,
  now: Keys,
  commands: readonly TimedCommand[],
): readonly string[] =>
  [...before]
    .filter(([key, revision]) => (now.get(key) ?? (mayDelete(commands) ? revision : 0)) < revision)
    .map(([key]) => key);
