/** Describes a step of a replayed run, including the effects that the simulator observed. */

import { elementAt } from '#base/assert.ts';
import type { ReplayedStep } from '#analysis/reachability/steps.ts';
import type { englishReachability } from '#web/i18n/en/learning/reachability.ts';

/** Returns how many leading entries of a member's log the step left unchanged. */
export function keptEntries({ before, after }: ReplayedStep, member: number): number {
  const { log } = elementAt(after, member);
  const changed = log.findIndex((term, at) => term !== elementAt(before, member).log[at]);
  return changed < 0 ? log.length : changed;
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
  switch (step.type) {
    case 'elect':
      return [
        messages.elected(name, step.term, namesOf(step.voters)),
        ...(step.to < step.from ? [] : [messages.thenAppends(step.from, step.to)]),
      ];
    case 'append':
      return [messages.appends(name, step.from, step.to)];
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
      return [
        messages.replicates(name, from, to, namesOf(followers)),
        ...(overwritten.length === 0 ? [] : [messages.overwrites(namesOf(overwritten))]),
        ...(isNewCommit ? [messages.commits(committed)] : []),
      ];
    }
  }
}
