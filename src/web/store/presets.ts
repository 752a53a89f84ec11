/** Fault presets, each a short list of shell commands. */

import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import type { MemberView } from '#protocol/frame.ts';
import { isVoter, shownLeaderOf } from '#protocol/member-roles.ts';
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

/** Returns the commands that bring back every stopped member. */
export const restartLines = (members: readonly MemberView[]): readonly string[] =>
  members
    .filter((member) => isDown(member) && member.ended !== 'removed')
    .map(({ name, incarnation }) => `play ${incarnation === 0 ? 'start' : 'restart'} ${name}`);

const namesOf = (members: readonly MemberView[]): readonly string[] =>
  members.map(({ name }) => name);
