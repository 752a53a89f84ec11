/** Describes a step of a replayed run, including the effects that the simulator observed. */

import { elementAt } from '#base/assert.ts';
import type { ReplayedStep } from '#analysis/reachability/steps.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';

/** Returns how many leading entries of a member's log the step left unchanged. */
export function keptEntries({ before, after }: ReplayedStep, member: number): number {
  const { log } = elementAt(after, member);
  const changed = log.findIndex((term, at) => term !== elementAt(before, member).log[at]);
  return changed < 0 ? log.length : changed;
}

/** Counts the copies of a leader's entry, if a quorum has it although it is from an older term. */
function uncommittedCopies(
  { after }: ReplayedStep,
  leader: number,
  index: number,
): number | undefined {
  const { log, term } = elementAt(after, leader);
  const entry = log[index - 1];
  const copies = after.filter((member) => member.log[index - 1] === entry).length;
  const isUncommitted = after.every(({ committed }) => committed < index);
  return entry !== undefined && entry < term && isUncommitted && copies > after.length / 2
    ? copies
    : undefined;
}

/** Returns the step's sentences. The first one names the action. */
export function describeStep(
  replayed: ReplayedStep,
  names: readonly string[],
  messages: typeof englishReachability,
): readonly string[] {
  const { step, before, after } = replayed;
  const namesOf = (members: readonly number[]): readonly string[] =>
    members.map((member) => elementAt(names, member));
  if (step.type === 'stop') return [messages.stop(namesOf(step.members))];
  const name = elementAt(names, step.member);
  const entries = (from: number, to: number): string =>
    messages.entries(from, to, [...new Set(elementAt(after, step.member).log.slice(from - 1, to))]);
  switch (step.type) {
    case 'elect':
      return [
        messages.elected(name, step.term, namesOf(step.voters)),
        ...(step.to < step.from ? [] : [messages.thenAppends(entries(step.from, step.to))]),
      ];
    case 'append':
      return [messages.appends(name, entries(step.from, step.to))];
    case 'campaign':
      return [messages.campaigns(name, step.term)];
    case 'replicate': {
      const { followers, to } = step;
      const from = Math.min(to, ...followers.map((member) => keptEntries(replayed, member) + 1));
      const overwritten = followers.filter(
        (member) => keptEntries(replayed, member) < elementAt(before, member).log.length,
      );
      const { committed } = elementAt(after, step.member);
      const isNewCommit = before.every((member) => member.committed < committed);
      const copies = uncommittedCopies(replayed, step.member, to);
      return [
        messages.replicates(name, entries(from, to), namesOf(followers)),
        ...(overwritten.length === 0 ? [] : [messages.overwrites(namesOf(overwritten))]),
        ...(isNewCommit ? [messages.commits(committed)] : []),
        ...(copies === undefined ? [] : [messages.staysUncommitted(to, copies, after.length)]),
      ];
    }
  }
}
