/** Edits an explanation's reasons, so that it starts with the cause and says each thing once. */

import type { WhyFact, WhyQuestion, WhyReason } from '#protocol/explain/why.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import type { Obstacle } from '#protocol/request-record.ts';

type Kind = WhyFact['type'] | FeedEvent['type'];

export const kindOf = ({ fact }: WhyReason): Kind =>
  fact.type === 'happened' ? fact.item.fact.type : fact.type;

/** Returns whether a reason shows that too few voters are left, or within reach. */
export const rulesOutQuorum = ({ fact }: WhyReason): boolean =>
  fact.type === 'alive'
    ? fact.up.length < fact.needed
    : fact.type === 'split' || fact.type === 'minority-side';

/** The reasons that state an obstacle more precisely. */
const OBSTACLE_DETAILS: Partial<Record<Obstacle['type'], readonly Kind[]>> = {
  'cut-off': ['minority-side', 'split'],
  'no-quorum': ['minority-side', 'split'],
  'no-leader': ['waits-for-leader', 'stream-needs-leader'],
  'not-serving': ['not-serving'],
  'forward-lost': ['forwarded-to'],
  unreachable: ['held-by-network'],
};

/** Returns whether a reason adds nothing to the question and to another reason. */
function isRestated(reason: WhyReason, other: WhyReason, question: WhyQuestion): boolean {
  const fact = reason.fact.type === 'happened' ? reason.fact.item.fact : reason.fact;
  const isSameEvent = reason.event === other.event;
  if (fact.type === 'frozen' && other.fact.type === 'alive' && other.fact.faults) return true;
  switch (fact.type) {
    case 'killed':
    case 'frozen':
    case 'wiped':
    case 'link-changed':
    case 'truncated':
      return isSameEvent && other.fact.type !== 'happened';
    case 'blocked':
    case 'silent':
      return isSameEvent && kindOf(other) === 'partitioned';
    case 'obstacle':
      return fact.obstacle.type === 'majority-down'
        ? other.fact.type === 'alive' && rulesOutQuorum(other)
        : OBSTACLE_DETAILS[fact.obstacle.type]?.includes(kindOf(other)) === true;
    case 'deadline':
      return fact.effect === 'none';
    case 'write-settled':
      // The caption reports a lost write, and links to the question about its entry.
      if (fact.result.type === 'lost') return question.type === 'entry';
      return fact.result.type === 'unlogged' && other.fact.type === 'obstacle';
    case 'read-stale':
      return other.fact.type !== 'local-read';
    case 'request-waiting':
    case 'request-resumed':
      return (
        (fact.reason?.type === 'down' || fact.reason?.type === 'frozen') &&
        ['killed', 'frozen', 'crash', 'crashed'].includes(kindOf(other))
      );
    case 'answered':
      return question.type === 'request';
    case 'message':
      return question.type === 'message' && question.kind === fact.kind;
    default:
      return false;
  }
}

const SILENCE: readonly Kind[] = ['leader-lost', 'partitioned', 'silent'];
const CAMPAIGN: readonly Kind[] = [...SILENCE, 'timed-out', 'asked-to-campaign'];

/** Returns the kinds that answer a question, where its most immediate reason does not. */
function causesOf(question: WhyQuestion): readonly Kind[] {
  const subject = question.type === 'event' ? question.item.fact.type : question.type;
  switch (question.type === 'member' ? question.state : subject) {
    case 'request':
      return ['obstacle'];
    case 'no-leader':
      return [...SILENCE, 'asked-to-campaign', 'campaigns-failed'];
    case 'leaderless':
    case 'election-timeout':
      return SILENCE;
    case 'term':
    case 'candidate':
    case 'pre-candidate':
    case 'became-pre-candidate':
      return CAMPAIGN;
    case 'stale-leader':
      return ['will-step-down', 'no-quorum-check'];
    case 'behind':
    case 'unacknowledged':
      return ['missing-ack'];
    case 'request-waiting':
    case 'request-resumed':
      return ['request-waiting', 'request-resumed', 'killed', 'frozen', 'crash', 'crashed'];
    case 'key':
      return ['applied'];
    default:
      return [];
  }
}

/** Reasons about the client's side of a request, which follow those about the cluster. */
const CLIENT_SIDE: ReadonlySet<Kind> = new Set<Kind>([
  'deadline',
  'error',
  'not-connected',
  'connection-broke',
  'write-settled',
  'read-stale',
  'watch-from',
]);

/**
 * Puts the cause first and removes restatements.
 * @returns the reasons, and the removed ones that are the only link to their event
 */
export function arrangeReasons(
  question: WhyQuestion,
  all: readonly WhyReason[],
): { readonly reasons: readonly WhyReason[]; readonly moments: readonly WhyReason[] } {
  // A repair lists every fault, in order.
  if (question.type === 'repair') return { reasons: all, moments: [] };
  // A won election is already told in order.
  const causes = all.some(({ fact }) => fact.type === 'majority') ? [] : causesOf(question);
  const rank = (reason: WhyReason): number => {
    const place = causes.indexOf(kindOf(reason));
    if (place >= 0) return place - causes.length;
    if (rulesOutQuorum(reason)) return 0;
    return CLIENT_SIDE.has(kindOf(reason)) ? 2 : 1;
  };
  const reasons = all
    .filter((each) => !all.some((other) => other !== each && isRestated(each, other, question)))
    .sort((a, b) => rank(a) - rank(b));
  const moments = all.filter(
    ({ event, at }) => at !== undefined && !reasons.some((kept) => kept.event === event),
  );
  return { reasons, moments };
}
