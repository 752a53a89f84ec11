/** Returns the outcome that an explanation refers to, if it supports a decision point query. */

import type { QueriedOutcome } from '#protocol/explain/decision-point.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';

export function queryableOutcome(
  { question }: Pick<WhyExplanation, 'question'>,
  selected: Selection | undefined,
  timeline: readonly TimelineItem[],
): QueriedOutcome | undefined {
  switch (question.type) {
    case 'leads':
      return { type: 'leader', member: question.leader, term: question.term };
    case 'member':
      return question.state === 'leader'
        ? { type: 'leader', member: question.member, term: question.term }
        : undefined;
    case 'term': {
      const led = timeline.find(
        (item) => item.type === 'term' && item.term === question.term && item.leader !== undefined,
      );
      return led?.type === 'term' && led.leader !== undefined
        ? { type: 'leader', member: led.leader, term: led.term }
        : undefined;
    }
    case 'entry':
      if (
        selected?.type !== 'entry' ||
        (question.state !== 'committed' && question.state !== 'gone')
      )
        return undefined;
      return {
        type: 'entry',
        index: selected.index,
        term: selected.term,
        fate: question.state === 'gone' ? 'lost' : 'kept',
      };
    case 'request':
      if (
        selected?.type !== 'request' ||
        (question.state !== 'failed' && question.state !== 'given-up')
      )
        return undefined;
      return { type: 'request', id: selected.id, label: question.label };
    default:
      return undefined;
  }
}

/** Returns the virtual time of the latest event in an explanation, or `now` if there is none. */
export const outcomeAt = ({ reasons, chain }: WhyExplanation, now: number): number => {
  const times = [...reasons, ...chain].flatMap(({ at }) => at ?? []);
  return times.length === 0 ? now : Math.max(...times);
};
