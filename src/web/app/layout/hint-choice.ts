/** Chooses the next hint from the user's progress and the cluster's state. */

import type { Frame } from '#protocol/frame.ts';
import type { HintId } from '#web/i18n/hint-id.ts';
import type { Milestone } from '#web/store/milestones.ts';

export interface Hint {
  readonly id: HintId;
  /** The member that the hint refers to, or an empty string. */
  readonly who: string;
  /** Other members that are also needed. */
  readonly others: readonly string[];
}

const hint = (id: HintId, who = '', others: readonly string[] = []): Hint => ({ id, who, others });

interface HintContext extends Pick<Frame, 'members' | 'partition' | 'headline' | 'playing'> {
  /** Whether a request from the form is still pending. */
  readonly waiting: boolean;
}

/**
 * Returns the first running member on the smallest side, if that side has neither a quorum nor the
 * leader.
 */
function minority({ members, partition, headline }: HintContext): string | undefined {
  const smallest = [...partition].sort((a, b) => a.length - b.length)[0] ?? [];
  if (
    headline.type !== 'leader' ||
    smallest.includes(headline.leader) ||
    smallest.length * 2 >= members.length
  )
    return undefined;
  return smallest.find((name) =>
    members.some((member) => member.name === name && member.life === 'up'),
  );
}

/** Returns the hint for restoring quorum, or undefined if a quorum is possible. */
function towardsQuorum({ headline }: HintContext): Hint | undefined {
  if (headline.type !== 'no-leader' || headline.quorumPossible) return undefined;
  const [first, ...others] = headline.rescue;
  if (first !== undefined) return hint('no-quorum', first, others);
  const { remedy } = headline;
  // No button can help and no election can succeed, so recovery requires the terminal.
  if (remedy === undefined) return hint('quorum-gone');
  return remedy.type === 'heal' ? hint('heal') : hint('thaw', remedy.member);
}

/** @param seen Milestones that the user has already reached. */
export function chooseHint(frame: HintContext, seen: readonly Milestone[]): Hint {
  const { headline, members } = frame;
  const first = (life: string): string | undefined =>
    members.find((member) => member.life === life)?.name;
  const down = members.find(({ life, isLost }) => life === 'dead' && isLost !== true)?.name;
  const frozen = first('frozen');
  const crashed = first('crashed');
  if (crashed !== undefined) return hint('crashed', crashed);
  const rescue = towardsQuorum(frame);
  if (rescue !== undefined) return rescue;
  if (frame.partition.length > 1) {
    const small = minority(frame);
    return small !== undefined && (frame.waiting || !seen.includes('minority'))
      ? hint('write-minority', small)
      : hint('heal');
  }
  // Wait for the new leader first. Restarting the old one now would hide the election from the
  // user.
  if (headline.type !== 'leader') return hint('wait-election');
  if (down !== undefined) return hint('restart', down);
  if (frozen !== undefined) return hint('thaw', frozen);
  if (!seen.includes('put')) return hint('put', headline.leader);
  if (!seen.includes('log')) return hint('log');
  if (!seen.includes('kill')) return hint('kill-leader', headline.leader);
  if (!seen.includes('cut') && members.length > 2) return hint('cut');
  if (!seen.includes('step')) return hint(frame.playing ? 'pause' : 'step');
  if (!seen.includes('terminal')) return hint(frame.playing ? 'terminal' : 'run');
  return hint('free');
}
