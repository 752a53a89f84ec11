/** Reads an explanation's English text, and checks each present-tense fault against the run. */

import { expect, it } from 'vitest';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { assertDefined } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { englishWhy } from '#i18n/en/why.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import { PAPER_CLUSTER } from '#protocol/controller.ts';
import { findFalseClaims, Tally } from '#runtime/explain/testing/find-false-claims.ts';
import { randomRun } from '#runtime/explain/testing/random-run.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import type { SimMemberSnapshot } from '#runtime/explain/testing/witness.ts';

/** Receives the members that the sentence names. */
type IsActive = (m: Moment, names: readonly string[]) => boolean;

const member =
  (holds: (slot: SimMemberSnapshot) => boolean): IsActive =>
  (m, names) =>
    names.some((name) => m.memberWas(name, holds));

const link =
  (kind: 'lossy' | 'slow'): IsActive =>
  (m, [from = '', to = '']) =>
    m.was((still) => still[kind].has(`${m.actor(from)}>${m.actor(to)}`));

const FAULTS: readonly (readonly [RegExp, IsActive])[] = [
  [/is partitioned/, (m) => m.was(({ sides }) => sides.length > 0)],
  [/is healed/, (m) => m.was(({ sides, cut }) => sides.length + cut.size === 0)],
  [/(is|are) cut/, (m) => m.was(({ sides, cut }) => sides.length + cut.size > 0)],
  [/from etcd-\d to etcd-\d(: the link)? is cut/, (m, [from = '', to = '']) => m.isCut(from, to)],
  [/etcd-\d to etcd-\d.*(drops (?!0%)|is unreliable)/, link('lossy')],
  [/etcd-\d to etcd-\d.*(has a latency|is limited)/, link('slow')],
  [/(is|are) (frozen|suspended)/, member(({ life }) => life === 'frozen')],
  [
    /is down|has crashed|(it|etcd-\d) (is|are) not running|cannot start|are gone|(state is|writes are) lost/,
    member(({ life }) => life !== 'up'),
  ],
  [/disk is full/, member(({ disk }) => disk.full)],
  [/fails every fsync/, member(({ disk }) => disk.failFsync)],
  [/is corrupt|has a flipped bit/, member(({ disk }) => disk.isCorrupt)],
  [/runs at [\d.]+×/, member(({ clock }) => clock.rate !== 1)],
];

/** Returns the sentences that present a fault as active although it is not. */
function falseTenses({ question, reasons, chain }: WhyExplanation, now: Moment): readonly string[] {
  return [
    englishWhy.question(question),
    ...[...reasons, ...chain].map(
      ({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text,
    ),
  ].filter((text) => {
    const names = text.match(/etcd-\d+/g) ?? [];
    return FAULTS.some(([phrase, isActive]) => phrase.test(text) && !isActive(now, names));
  });
}

const PAPER = { ...PAPER_CLUSTER, preVote: false, checkQuorum: false };
const HOW = { present: 30, past: 8, share: 0.5, replayed: 0.02, findFalseText: falseTenses };

it.for([
  ['every', 101, {}],
  ['lagging-member', 73, {}],
  ['isolated-leader', 110, PAPER],
  ['default', 40, PAPER],
] as const)(
  'presents no ended fault as active with the mix %s',
  FULL_RUN_ONLY,
  async ([mix, seed, options]) => {
    const run = randomRun(seed, assertDefined(FAULT_MIXES[mix], 'a mix'), 5_000_000, options);
    const tally = new Tally();
    expect(await findFalseClaims(run, createPrng(seed, 'why/instants'), HOW, tally)).toEqual([]);
  },
);
