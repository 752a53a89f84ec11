/** Makes messy but legal states: leaders come and go, and each reaches only some followers. */

import { elementAt } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';
import type { PracticeLevel } from '#protocol/practice.ts';
import type { Envelope } from '#runtime/manual/network.ts';
import { RecordedRun } from '#runtime/practice/recorded-run.ts';

export interface Shape {
  readonly members: number;
  readonly leaders: number;
  /** The most writes that one leader takes. */
  readonly writes: number;
  /** Bounds on the longest log. The upper one keeps entries large enough to tap on a phone. */
  readonly length: readonly [least: number, most: number];
  /** The least number of indexes at which two logs conflict. */
  readonly conflicts: number;
}

export const SHAPES: Readonly<Record<PracticeLevel, Shape>> = {
  1: { members: 3, leaders: 2, writes: 2, length: [3, 4], conflicts: 0 },
  2: { members: 5, leaders: 3, writes: 2, length: [4, 6], conflicts: 1 },
  3: { members: 5, leaders: 5, writes: 2, length: [6, 8], conflicts: 2 },
  4: { members: 7, leaders: 6, writes: 3, length: [8, 10], conflicts: 3 },
};

export const pick = <T>(random: Prng, items: readonly T[]): T =>
  elementAt(items, random.nextBelow(items.length));

export const isVoting = ({ family }: Envelope): boolean => family.startsWith('vote');

interface HistoryOptions {
  readonly maxAppendEntries: number;
  /** If set, it makes every delivery, and there are rival candidates and late messages too. */
  readonly deliver?: (run: RecordedRun, envelope: Envelope) => void;
}

export function randomHistory(random: Prng, shape: Shape, options: HistoryOptions): RecordedRun {
  const { maxAppendEntries } = options;
  const run = new RecordedRun({ members: shape.members, maxAppendEntries });
  const { cluster, names } = run;
  const isNoisy = options.deliver !== undefined;
  const chance = (probability: number): boolean => random.nextFloat() < probability;
  const deliver = (envelope: Envelope): void =>
    options.deliver ? options.deliver(run, envelope) : run.handle('deliver', envelope);

  const delayed = new Set<Envelope>();
  const flush = (arrives: (envelope: Envelope) => boolean): void => {
    for (;;) {
      const envelope = cluster.network.waiting.find((each) => !delayed.has(each));
      if (envelope === undefined) return;
      if (!arrives(envelope)) delayed.add(envelope);
      else if (isNoisy && chance(0.15)) {
        run.handle('duplicate', envelope);
        delayed.add(envelope);
      } else deliver(envelope);
    }
  };

  const lead = (member: string, isFirst: boolean): void => {
    const inherited = run.logOf(member).length - 1;
    const writes = Math.min(random.nextBelow(shape.writes + 1), shape.length[1] - inherited - 1);
    const share = isFirst ? 1 : pick(random, [0, 0.3, 0.6, 0.9]);
    // The last index that gets through to each follower. Figure 8 needs it to be an inherited one.
    const limit = (): number => Math.max(1, inherited + random.nextBelow(Math.max(0, writes) + 2));
    const limits = new Map(names.filter(() => chance(share)).map((name) => [name, limit()]));
    for (let left = writes; left > 0; left--) run.play({ type: 'write', member });
    for (const each of cluster.network.waiting) if (each.from === member) delayed.delete(each);
    flush(({ to, message }) => {
      if (message.type !== 'MsgApp') return true;
      const held = run.logOf(to);
      // A probe gets through, so that the leader can find where to start.
      const isProbe = message.index > 0 && held[message.index - 1] !== message.logTerm;
      return isProbe ? limits.has(to) : message.index < (limits.get(to) ?? 0);
    });
  };

  let untried = names;
  for (let leaders = 0; leaders < shape.leaders && untried.length > 0;) {
    const member = pick(random, untried);
    run.play({ type: 'timeout', member });
    if (isNoisy && chance(0.3)) run.play({ type: 'timeout', member: pick(random, names) });
    flush((envelope) => isVoting(envelope) && (!isNoisy || chance(0.85)));
    const hasWon = cluster.member(member).isLeader;
    if (hasWon) lead(member, leaders++ === 0);
    untried = (hasWon ? names : untried).filter((name) => name !== member);
    for (const envelope of cluster.network.waiting) {
      if (!isNoisy || chance(0.4)) run.handle('drop', envelope);
      else if (chance(0.6)) deliver(envelope);
    }
    for (const { name, isLeader } of cluster.members) if (isLeader) run.reboot(name);
  }
  return run;
}
