/** Fault presets, each a short list of shell commands. */

import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { isVoter, remainingMembers, shownLeaderOf } from '#protocol/member-roles.ts';
import { partitionLine } from '#web/store/command-lines.ts';

export const PARTITION_PRESETS = ['isolate-leader', 'isolate-follower', 'split'] as const;
export const FAULT_PRESETS = [
  'flaky',
  'slow-network',
  'slow-disk',
  'one-way',
  'kill-majority',
] as const;
export const PRESETS = [...PARTITION_PRESETS, ...FAULT_PRESETS, 'calm'] as const;
export type Preset = (typeof PRESETS)[number];

/**
 * Returns a preset's commands for these members, or an empty list if the cluster is too small for
 * it.
 */
export function presetLines(preset: Preset, members: readonly MemberView[]): readonly string[] {
  const leader = shownLeaderOf(members)?.name;
  const others = members.filter((member) => member.role !== 'leader' && !isDown(member));
  const follower = (
    others.find(
      (member) => member.role === 'follower' && member.life === 'up' && isVoter(member),
    ) ?? others[0]
  )?.name;
  const few = members.length < 2;
  // The leader goes in the minority, so that something happens on both sides. Its neighbors in the
  // ring follow, so that one line separates the sides.
  const first = Math.max(
    0,
    members.findIndex(({ name }) => name === leader),
  );
  const ordered = [...members.slice(first), ...members.slice(0, first)];
  const voters = ordered.filter(isVoter);
  switch (preset) {
    case 'isolate-leader':
      return few || leader === undefined ? [] : [`play isolate ${leader}`];
    case 'isolate-follower':
      return few || follower === undefined ? [] : [`play isolate ${follower}`];
    case 'split': {
      const last = voters[Math.floor((voters.length - 1) / 2) - 1];
      if (last === undefined) return [];
      const minority = namesOf(ordered.slice(0, ordered.indexOf(last) + 1));
      return [partitionLine(minority, namesOf(members))];
    }
    case 'flaky':
      return few ? [] : ['play link all <> all --loss 10% --latency 5ms..60ms'];
    case 'slow-network':
      return few ? [] : ['play link all <> all --latency 80ms'];
    case 'slow-disk':
      return follower === undefined ? [] : [`play disk ${follower} --latency 400ms`];
    case 'one-way':
      return follower === undefined || leader === undefined
        ? []
        : [`play link ${leader} > ${follower} --cut`];
    case 'kill-majority': {
      const majority = voters.slice(0, majorityOf(voters.length));
      const running = namesOf(majority.filter((member) => !isDown(member)));
      return few || running.length === 0 ? [] : [`play kill ${running.join(' ')}`];
    }
    case 'calm':
      // Healing also thaws frozen members.
      return ['play heal --all', ...restartLines(members)];
  }
}

/**
 * Returns the members whose election timeouts were set to the same value and still have it. The
 * frame alone cannot tell, because random timeouts can be equal too.
 */
function alignedMembers({ members, now }: Frame, feed: readonly FeedItem[]): readonly MemberView[] {
  const ticksSet = new Map<string | undefined, number>();
  for (const { fact, member, at } of feed)
    if (fact.type === 'timer-set' && at <= now) ticksSet.set(member, fact.ticks);
  const kept = members.filter(({ name, role, life, timer }) => {
    const ticks = ticksSet.get(name);
    // A frozen member's timer is not shown.
    return (
      ticks !== undefined && role !== 'leader' && (life === 'frozen' || timer?.ticks === ticks)
    );
  });
  return kept.filter((one) =>
    kept.some((other) => other !== one && ticksSet.get(other.name) === ticksSet.get(one.name)),
  );
}

/** Returns the commands of Repair everything. `play heal --all` does not change election timers. */
export function repairLines(frame: Frame, feed: readonly FeedItem[]): readonly string[] {
  const aligned = alignedMembers(frame, feed);
  const frozen = namesOf(aligned.filter(({ life }) => life === 'frozen'));
  // The timers come first, so that the caption ends with the outcome of the repair.
  return [
    ...(frozen.length > 0 ? [`play thaw ${frozen.join(' ')}`] : []),
    ...(aligned.length > 0 ? ['play timers spread'] : []),
    ...presetLines('calm', remainingMembers(frame)),
  ];
}

/** Returns the commands that bring back every stopped member. */
export const restartLines = (members: readonly MemberView[]): readonly string[] =>
  members
    .filter((member) => isDown(member) && member.ended !== 'removed')
    .map(({ name, incarnation }) => `play ${incarnation === 0 ? 'start' : 'restart'} ${name}`);

const namesOf = (members: readonly MemberView[]): readonly string[] =>
  members.map(({ name }) => name);
