/** Explains the decisions that the user made for a member, which Raft's rules do not explain. */

import { eventReason, nameOf, type ExplainContext } from '#runtime/explain/context.ts';
import type { DecidedMessage, IndexedEvent } from '#runtime/explain/event-index.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

export const choiceReason = (
  context: ExplainContext,
  { known, event, does }: DecidedMessage,
): WhyReason =>
  eventReason(
    {
      type: 'chosen-by-user',
      member: nameOf(context, event.to),
      from: nameOf(context, event.from),
      isIgnored: does === 'ignore',
    },
    known,
  );

/** Returns the reason for an event that the user forced, or undefined for any other event. */
export function whyChosen(context: ExplainContext, known: IndexedEvent): WhyReason | undefined {
  const { index } = context;
  const choice = index.isForced(known)
    ? index.lastChoice(known.place, (each) => each.known.id === known.cause)
    : undefined;
  return choice && choiceReason(context, choice);
}
