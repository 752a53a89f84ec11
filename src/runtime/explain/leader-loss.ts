/** Explains why an election was needed: what became of the previous leader. */

import { sortedNames } from '#base/sorted-names.ts';
import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  commandOf,
  eventReason,
  feedReasons,
  idName,
  nameOf,
  simMemberNamed,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { reachOf } from '#runtime/explain/failed-campaigns.ts';
import {
  candidacyFaults,
  firstCandidacy,
  isForced,
  quorumFaults,
} from '#runtime/explain/lost-contact.ts';
import {
  obstaclesOf,
  processFaultAt,
  type ObservedFault,
} from '#runtime/explain/observed-faults.ts';
import { returningMember } from '#runtime/feed/campaigns.ts';
import type { LeaderLoss } from '#protocol/explain/election-facts.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import { isPlainStop } from '#protocol/request-record.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';

/** A member's time as leader, in virtual µs. */
export interface Leadership {
  readonly leader: string;
  readonly term: number;
  readonly from: number;
  readonly to: number | undefined;
}

/** Returns the leaders elected up to a time, oldest first. The timeline outlasts the trace. */
export const leadershipsUpTo = (context: ExplainContext, at: number): readonly Leadership[] =>
  context.run.timeline.items.flatMap((item) =>
    item.type === 'term' &&
    item.leader !== undefined &&
    item.leaderFrom !== undefined &&
    item.leaderFrom <= at
      ? [{ leader: item.leader, term: item.term, from: item.leaderFrom, to: item.leaderTo }]
      : [],
  );

const EXITS = [
  'member-killed',
  'member-crashed',
  'crash-point-reached',
  'member-stopped',
  'member-wiped',
] as const;
const EXIT_LOSS: Readonly<Record<(typeof EXITS)[number], LeaderLoss>> = {
  'member-killed': 'killed',
  'member-crashed': 'crashed',
  'crash-point-reached': 'crashed',
  'member-stopped': 'stopped',
  'member-wiped': 'stopped',
};

export interface Loss {
  readonly how: LeaderLoss;
  readonly known: IndexedEvent | undefined;
  readonly peers?: readonly string[];
  readonly faults?: readonly Pick<ObservedFault, 'obstacle'>[];
}

export function lossReason(leader: string, term: number, loss: Loss): WhyReason {
  const { how, known, peers = [], faults = [] } = loss;
  const obstacles = obstaclesOf(faults);
  // The peers of a lost quorum already are the stopped voters.
  const stated = how === 'quorum-lost' ? peers.length : 0;
  const isPlain = obstacles.length <= stated && obstacles.every(isPlainStop);
  const cause = !isPlain && { faults: obstacles };
  return eventReason({ type: 'leader-lost', leader, term, how, peers, ...cause }, known);
}

/** Returns the command at the start of an event's chain of causes. */
function commandBehind({ index }: ExplainContext, effect: IndexedEvent): SimCommand | undefined {
  let known: IndexedEvent | undefined = effect;
  while (known !== undefined && known.trace?.type !== 'command') known = index.get(known.cause);
  return known && commandOf(known);
}

function exitLoss(
  context: ExplainContext,
  actor: number,
  known: IndexedEvent,
  how: LeaderLoss,
): Loss {
  const obstacle = processFaultAt(context, actor, known.place + 1);
  if (obstacle?.type === 'down' && obstacle.cause !== 'stopped' && obstacle.cause !== 'crashed')
    return { how: how === 'crashed' ? how : 'stopped', known, faults: [{ obstacle }] };
  const isRestart = how === 'killed' && commandBehind(context, known)?.type === 'restart';
  return { how: isRestart ? 'restarted' : how, known };
}

/** Explains a failed quorum check. */
export function quorumLoss(context: ExplainContext, known: IndexedEvent): Loss {
  if (isForced(context, known)) return { how: 'forced', known };
  const faults = quorumFaults(context, known);
  const { down } = reachOf(context, known.actor, known.place);
  return { how: 'quorum-lost', known, peers: down, faults };
}

/** Explains a step-down for a higher term. */
export function deposal(
  context: ExplainContext,
  known: IndexedEvent | undefined,
): Loss | undefined {
  if (known === undefined || !isRaft(known, ['became-follower'])) return undefined;
  const higher = context.index.lastRaft(known.place, known.actor, ['higher-term-received'])?.event;
  return higher?.messageTerm === known.raft.term
    ? { how: 'deposed', known, peers: [idName(context, higher.peer)] }
    : undefined;
}

/** A leadership as positions in the trace. */
interface Tenure {
  readonly actor: number;
  readonly term: number;
  readonly began: number;
  /** Its exit or step-down. */
  readonly end: IndexedEvent | undefined;
  /** The successor's win, or else the displayed time. */
  readonly until: number;
  /** Its end, or the start of the winning campaign if that came first. */
  readonly decided: number;
  readonly successor: number | undefined;
}

export function tenureOf(
  context: ExplainContext,
  { leader, term, from, to = Infinity }: Leadership,
  won?: IndexedEvent,
): Tenure | undefined {
  const { index } = context;
  const actor = simMemberNamed(context, leader)?.actor;
  if (actor === undefined || to < index.since) return undefined;
  const until = won?.place ?? context.end;
  const began = index.lastRaft(until, actor, ['became-leader'])?.known.place ?? index.endAt(from);
  const end = index.first(began, until, (known) =>
    isTrace(known, EXITS)
      ? known.trace.member === actor
      : known.actor === actor && isRaft(known, ['became-follower']),
  );
  // A fault that came after the winning campaign had started did not cause it.
  const campaign = won
    ? index.lastRaft(until, won.actor, ['election-started'])?.known.place
    : until;
  const decided = Math.min(end?.place ?? until, campaign ?? -1);
  return { actor, term, began, end, until, decided, successor: won?.actor };
}

/** Returns how a leader gave up its role or stopped running. */
function departure(context: ExplainContext, tenure: Tenure): Loss | undefined {
  const { index } = context;
  const { actor, term, began, end, until, decided } = tenure;
  const config = index.lastRaft(end?.place ?? until, actor, ['switched-to-configuration']);
  if (config?.event.config.voters.every((id) => idName(context, id) !== nameOf(context, actor)))
    return { how: 'removed', known: config.known };
  const transfer = index.lastOf(
    until,
    ['election-started'],
    ({ raft, place }) =>
      place > began &&
      raft?.type === 'election-started' &&
      raft.reason === 'transfer' &&
      raft.term === term,
  );
  if (transfer !== undefined) {
    const asked = index.lastRaft(transfer.place, actor, ['transfer-started'])?.known;
    const how =
      asked && commandBehind(context, asked)?.type === 'kill' ? 'shut-down' : 'transferred';
    return { how, known: transfer, peers: [nameOf(context, transfer.actor)] };
  }
  if (decided < began) return undefined;
  if (end?.place === decided && isTrace(end, EXITS))
    return exitLoss(context, actor, end, EXIT_LOSS[end.trace.type]);
  if (end?.place === decided && isForced(context, end)) return quorumLoss(context, end);
  const { life, known } = processStatusAt(context, actor, decided);
  return life === 'frozen' ? { how: 'frozen', known } : undefined;
}

/** Returns the candidacy whose term reached the leader, or else its successor. */
function challenge(context: ExplainContext, tenure: Tenure): IndexedEvent | undefined {
  const { actor, term, end, until, decided, successor = actor } = tenure;
  return firstCandidacy(context, end?.place === decided ? actor : successor, term, until);
}

/** Returns which side of the leader's links gave up first, and why. */
function lostContact(context: ExplainContext, tenure: Tenure): Loss | undefined {
  const { actor, end, decided } = tenure;
  const isCheck = end?.raft?.type === 'became-follower' && end.raft.reason === 'quorum-not-active';
  if (isCheck && end.place === decided) return quorumLoss(context, end);
  const candidacy = challenge(context, tenure);
  const faults = candidacy === undefined ? [] : candidacyFaults(context, actor, candidacy);
  const [first] = faults;
  if (first === undefined) return isCheck ? quorumLoss(context, end) : undefined;
  const { obstacle, known = candidacy } = first;
  if (obstacle.type === 'frozen' && obstacle.member === nameOf(context, actor))
    return { how: 'frozen', known };
  const peers = sortedNames(faults.map(({ member }) => member));
  return { how: 'unheard', known, peers, faults };
}

/** Returns the partition, or the end of one, that unseated a leader. */
function separation(context: ExplainContext, tenure: Tenure): Loss | undefined {
  const { actor, began, end, until, decided, successor } = tenure;
  if (decided < began) return undefined;
  const reach = reachOf(context, actor, decided);
  const returned =
    deposal(context, end) &&
    returningMember(context.index.itemsBetween(began, until), reach.voters);
  if (returned !== undefined) return { how: 'returning-member', known: end, peers: [returned] };
  const isApart = successor !== undefined && reach.cut.includes(nameOf(context, successor));
  return reach.cutBy !== undefined && !reach.isOneWay && (!reach.hasQuorum || isApart)
    ? { how: 'cut', known: reach.cutBy, peers: reach.cut }
    : undefined;
}

/**
 * Returns why a leader was lost, or undefined if the trace does not show it.
 * @param won its successor's win, if there has been one
 */
export function whyLeaderLost(
  context: ExplainContext,
  previous: Leadership,
  won?: IndexedEvent,
): WhyReason | undefined {
  const tenure = tenureOf(context, previous, won);
  if (tenure === undefined) return undefined;
  const tell = (loss: Loss | undefined): WhyReason | undefined =>
    loss?.known && lossReason(previous.leader, previous.term, loss);
  const left = departure(context, tenure);
  if (left !== undefined) return tell(left);
  const contact = lostContact(context, tenure);
  const mayBeCut = contact?.faults?.every(({ obstacle }) => obstacle.type === 'cut-link') ?? true;
  const loss = (mayBeCut ? separation(context, tenure) : undefined) ?? contact;
  if (loss !== undefined) return tell(loss);
  const candidacy = challenge(context, tenure);
  const started =
    candidacy &&
    context.index.lastRaft(candidacy.place, candidacy.actor, ['election-started'])?.known;
  if (started === undefined || !isForced(context, started))
    return tell(deposal(context, tenure.end));
  const member = nameOf(context, started.actor);
  return eventReason(
    { type: 'asked-to-campaign', member, by: 'user' },
    context.index.get(started.cause),
  );
}

/** Returns how a former leader was lost and who succeeded it, if that happened before an event. */
export function whyReplaced(
  context: ExplainContext,
  member: string,
  before: IndexedEvent,
): readonly WhyReason[] {
  const [previous, next] = leadershipsUpTo(context, before.at).slice(-2);
  if (
    previous?.leader !== member ||
    next === undefined ||
    next.leader === member ||
    next.term <= previous.term
  )
    return [];
  const won = context.index.lastOf(before.place, ['became-leader'], ({ at }) => at === next.from);
  const lost = won && whyLeaderLost(context, previous, won);
  return lost === undefined ? [] : [lost, ...feedReasons(context, won)];
}
