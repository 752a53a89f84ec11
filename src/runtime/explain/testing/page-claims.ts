/** Verifies the timeline and headline against the run. */

import { buildFrame } from '#runtime/frame/build.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import {
  isCut,
  type SimMemberSnapshot,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { Headline, QuorumRemedy } from '#protocol/frame.ts';

export const leads = ({ life, status }: SimMemberSnapshot, term: number): boolean =>
  (life === 'up' || life === 'frozen') && status?.role === 'leader' && status.term === term;

/** Returns whether a term band's leader is still leader, or was until the band's `leaderTo`. */
function isTrueBand(
  { term, leader, leaderTo }: Extract<TimelineItem, { readonly type: 'term' }>,
  m: Moment,
): boolean {
  if (leader === undefined) return true;
  // A member can win and die at a crash point in the same step.
  const won = m
    .core('became-leader')
    .find(({ actor, event }) => actor === m.actor(leader) && event.term === term);
  if (won !== undefined && won.at === leaderTo) return true;
  const stills = leaderTo === undefined ? m.stills : m.witness.stills(leaderTo);
  return stills.some((still) =>
    still.slots.some((slot) => slot.name === leader && leads(slot, term)),
  );
}

/** Returns whether any member could reach a quorum, in both directions, if `running` were up. */
function canFormQuorum(still: WitnessSnapshot, running: readonly SimMemberSnapshot[]): boolean {
  const opens = (a: SimMemberSnapshot, b: SimMemberSnapshot): boolean =>
    a === b || (!isCut(still, a.actor, b.actor) && !isCut(still, b.actor, a.actor));
  return running.some((slot) => {
    const voters = slot.status?.voters ?? [];
    const near = running.filter(
      (other) =>
        other.status !== undefined && voters.includes(other.status.id) && opens(slot, other),
    );
    return near.length * 2 > voters.length && near.includes(slot);
  });
}

/** Returns whether some way of restoring quorum requires this remedy. */
function helps(remedy: QuorumRemedy, still: WitnessSnapshot): boolean {
  const healed: WitnessSnapshot = { ...still, sides: [], cut: new Set() };
  const up = still.slots.filter(({ life }) => life === 'up');
  const groups = still.slots
    .filter(({ life }) => life !== 'up')
    .reduce((all, slot) => [...all, ...all.map((group) => [...group, slot])], [up]);
  return groups.some((group) => {
    if (remedy.type === 'heal') return canFormQuorum(healed, group) && !canFormQuorum(still, group);
    const without = group.filter(({ name, life }) => name !== remedy.member || life !== 'frozen');
    return canFormQuorum(still, group) && !canFormQuorum(still, without);
  });
}

/** Returns whether several members voted for themselves in a term, and none has a majority. */
function isSplit(slots: readonly SimMemberSnapshot[], term: number): boolean {
  const inTerm = slots.flatMap(({ status }) => (status?.term === term ? [status] : []));
  const candidates = inTerm.filter(({ id, vote }) => vote === id);
  return (
    candidates.length > 1 &&
    candidates.every(
      ({ id, role, voters }) =>
        role !== 'leader' &&
        inTerm.filter((each) => each.vote === id && voters.includes(each.id)).length * 2 <=
          voters.length,
    )
  );
}

export function isTrueHeadline(headline: Headline, m: Moment): boolean {
  return m.was((still) => {
    const up = still.slots.filter(({ life }) => life === 'up');
    switch (headline.type) {
      case 'booting':
        return up.every(({ status }) => status?.role !== 'leader');
      case 'leader': {
        const { leader, term, commit, stale } = headline;
        const isLeader = up.some(
          (slot) => slot.name === leader && leads(slot, term) && slot.status?.commit === commit,
        );
        return (
          isLeader &&
          stale.every(
            (name) =>
              name !== leader &&
              up.some((slot) => slot.name === name && slot.status?.role === 'leader'),
          )
        );
      }
      case 'no-leader': {
        const { electing, quorumPossible, rescue, remedy, splitTerm } = headline;
        const saved = still.slots.filter((slot) => up.includes(slot) || rescue.includes(slot.name));
        const asks = electing.every((name) =>
          up.some((slot) => slot.name === name && /candidate/.test(slot.status?.role ?? '')),
        );
        // A member that has not loaded its configuration cannot be counted.
        const isKnown = up.every(({ status }) => (status?.voters.length ?? 0) > 0);
        const isReported = quorumPossible
          ? !isKnown || canFormQuorum(still, up)
          : !canFormQuorum(still, up);
        return (
          asks &&
          isReported &&
          (splitTerm === undefined || isSplit(still.slots, splitTerm)) &&
          (rescue.length === 0 || canFormQuorum(still, saved)) &&
          (remedy === undefined || helps(remedy, still))
        );
      }
    }
  });
}

export function headlineIn(run: LiveRun): Headline {
  const facts = { generation: 1, storage: 'memory', engine: '' } as const;
  const time = {
    now: run.playhead,
    rate: 0,
    until: 0,
    playing: false,
    pace: { type: 'adaptive' },
    head: 0,
    isRewound: false,
    since: 0,
  } as const;
  return buildFrame(run.sim, facts, time, { messages: [], crowd: [] }, run.details, []).headline;
}

/** Returns the false claims in the current timeline and headline. */
export function falsePageClaims(run: LiveRun, m: Moment): readonly string[] {
  const headline = headlineIn(run);
  const bands = run.timeline.items.filter((item) => item.type === 'term');
  return [
    ...bands
      .filter((band) => !isTrueBand(band, m))
      .map((band) => `timeline at ${m.at}: ${JSON.stringify(band)}`),
    ...(isTrueHeadline(headline, m) ? [] : [`headline at ${m.at}: ${JSON.stringify(headline)}`]),
  ];
}
