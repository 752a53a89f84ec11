/** Fault presets, each a short list of shell commands. */

import type { MemberView } from '#protocol/frame.ts';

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

/** Returns the running leader with the highest term. A stale leader only counts if it is alone. */
export const activeLeaderOf = (members: readonly MemberView[]): string | undefined =>
  members
    .filter((member) => member.role === 'leader' && !isDown(member))
    .toSorted(
      (a, b) => Number(a.leadsWithoutQuorum) - Number(b.leadsWithoutQuorum) || b.term - a.term,
    )[0]?.name;

/**
 * Returns a preset's commands for these members, or an empty list if the cluster is too small for
 * it.
 */
export function presetLines(preset: Preset, members: readonly MemberView[]): readonly string[] {
  const names = members.map((member) => member.name);
  const leader = activeLeaderOf(members);
  const follower = members.find((member) => member.name !== leader && !isDown(member))?.name;
  const few = names.length < 2;
  // Put the leader in the minority, so that something happens on both sides.
  const ordered =
    leader === undefined ? names : [leader, ...names.filter((name) => name !== leader)];
  const half = Math.floor((names.length - 1) / 2);
  switch (preset) {
    case 'isolate-leader':
      return few || leader === undefined ? [] : [`play isolate ${leader}`];
    case 'isolate-follower':
      return few || follower === undefined ? [] : [`play isolate ${follower}`];
    case 'split':
      return half < 1
        ? []
        : [`play partition ${ordered.slice(0, half).join(',')} / ${ordered.slice(half).join(',')}`];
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
    case 'kill-majority':
      return few
        ? []
        : [`play kill ${ordered.slice(0, Math.floor(names.length / 2) + 1).join(' ')}`];
    case 'calm':
      return [
        'play heal --all',
        // Healing also thaws frozen members.
        ...members
          .filter(isDown)
          .map(
            ({ name, incarnation }) => `play ${incarnation === 0 ? 'start' : 'restart'} ${name}`,
          ),
      ];
  }
}

const isDown = ({ life }: MemberView): boolean => life === 'dead' || life === 'crashed';
