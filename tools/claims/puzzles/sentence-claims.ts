/**
 * A check for each sentence about a move or a message, which gets the sentence's arguments. A new
 * sentence in the catalog without a check is a compile error.
 */

import type { Message } from '#etcd/raft/message.ts';
import type { englishManual } from '#i18n/en/manual.ts';
import type { Move } from '#protocol/manual-run.ts';
import { holds, nameOf, type Action, type Call, type Witness } from './witness.ts';

export type SentenceClaims<Sentences, Moment> = {
  readonly [Key in keyof Sentences]: (
    moment: Moment,
    ...args: Sentences[Key] extends (...args: infer Args) => string ? Args : []
  ) => boolean;
};
type Catalog = typeof englishManual;

interface MoveMoment {
  readonly w: Witness;
  readonly move: Move;
  /** The clients' names, in the order of their calls. */
  readonly clients: readonly string[];
}

const NAMES: Partial<Record<Message['type'], readonly [string, string?]>> = {
  MsgVote: ['RequestVote'],
  MsgVoteResp: ['Vote granted', 'Vote refused'],
  MsgAppResp: ['Append OK', 'Append rejected'],
  MsgHeartbeat: ['Heartbeat'],
  MsgHeartbeatResp: ['Heartbeat reply'],
};

const isNamed = (message: Message, name: string): boolean =>
  message.type === 'MsgApp'
    ? name.startsWith(message.entries.length === 0 ? 'AppendEntries' : 'Append ')
    : NAMES[message.type]?.[Number('reject' in message && message.reject)] === name;

const arrivals = (w: Witness): readonly Message[] => w.recent.flatMap((a) => a.received ?? []);
const old = (w: Witness, name: string) => w.member(name, w.previous.members);
const did = (w: Witness, name: string, test: (action: Action) => boolean): boolean =>
  w.recent.some((action) => action.after.name === name && test(action));
const refusesVote = ({ sent }: Action): boolean =>
  sent.some((each) => each.type === 'MsgVoteResp' && each.reject);
const cuts = ({ cluster, members }: Witness, name: string): number =>
  members.filter((peer) => cluster.network.isCut(name, peer.name)).length;
const isOnRoute = ({ move }: MoveMoment, from: string, to: string): boolean =>
  'message' in move && move.message.from === from && move.message.to === to;

export function resultOf({ type, outcome, value, isStale }: Call): string {
  if (outcome !== 'ok') return outcome === 'error' ? 'error' : 'waiting…';
  return type === 'write' ? 'OK' : `${value ?? 'not found'}${isStale ? ' (stale)' : ''}`;
}

export const requestOf = ({ type, value }: Call): string =>
  type === 'read' ? 'get x' : `put x ${value}`;

export const MOVE_CLAIMS: SentenceClaims<Catalog['moves'], MoveMoment> = {
  deliver: ({ w }, name, from, to) =>
    did(w, to, ({ received: m }) => m !== undefined && nameOf(m.from) === from && isNamed(m, name)),
  drop: (moment, _, from, to) => isOnRoute(moment, from, to) && arrivals(moment.w).length === 0,
  duplicate: (moment, _, from, to) =>
    isOnRoute(moment, from, to) &&
    moment.w.cluster.network.waiting.length === moment.w.previous.waiting + 1,
  all: ({ w }, arrived) => arrivals(w).length === arrived,
  timeout: ({ w }, member) => w.member(member).term === old(w, member).term + 1,
  heartbeat: ({ w }, member) =>
    did(w, member, ({ sent }) => sent.some(({ type }) => type === 'MsgHeartbeat')),
  alone: ({ w }, member) => did(w, member, ({ sent }) => sent.length === 0),
  crash: ({ w }, member) => old(w, member).life === 'up' && w.member(member).life !== 'up',
  restart: ({ w }, member) => old(w, member).life !== 'up' && w.member(member).life !== 'dead',
  isolate: ({ w }, member) => cuts(w, member) === w.members.length - 1,
  reconnect: ({ w }, member) => cuts(w, member) === 0,
  request: ({ w, clients }, client, request, member) => {
    const call = w.calls.at(-1);
    return clients.at(-1) === client && call?.member === member && requestOf(call) === request;
  },
  cut: ({ w }, member, peer) => w.cluster.network.isCut(member, peer),
  heal: ({ w }, member, peer) => !w.cluster.network.isCut(member, peer),
  remove: ({ move }, member, peer) =>
    move.type === 'remove' && move.member === member && move.peer === peer,
};

function lostCount({ w, move }: MoveMoment): number {
  const sent = w.recent.reduce((sum, action) => sum + action.sent.length, 0);
  // The move's own sentence covers the message that it names.
  const taken = 'message' in move ? 1 : arrivals(w).length;
  return w.previous.waiting + sent - taken - w.cluster.network.waiting.length;
}

export const EFFECT_CLAIMS: SentenceClaims<Catalog['effects'], MoveMoment> = {
  panics: ({ w }, member) => old(w, member).life === 'up' && w.member(member).life === 'crashed',
  leads: ({ w }, member, term) =>
    w.election(member, term)?.isWon === true &&
    did(w, member, ({ before, after }) => !before.leads && after.leads && after.term === term),
  keepsLeading: ({ w }, member, term) =>
    w.member(member).leads && w.member(member).term === term && !w.election(member, term)?.isWon,
  campaigns: ({ w }, member, term) =>
    w.member(member).role === 'candidate' && w.member(member).term === term,
  follows: ({ w }, member) => did(w, member, ({ before, after }) => before.leads && !after.leads),
  givesUp: ({ w }, member) =>
    did(w, member, (a) => a.before.role === 'candidate' && a.after.role === 'follower'),
  logBehind: ({ w }, voters) =>
    voters.split(', ').every((voter) =>
      did(w, voter, (action) => {
        const { received, before } = action;
        if (received?.type !== 'MsgVote' || !refusesVote(action)) return false;
        const lastTerm = before.log.at(-1)?.term ?? 0;
        return (received.logTerm - lastTerm || received.index - before.log.length) < 0;
      }),
    ),
  alreadyVoted: ({ w }, voters) =>
    voters
      .split(', ')
      .every((voter) =>
        did(w, voter, (a) => refusesVote(a) && w.ballots(voter, a.after.term).length > 0),
      ),
  votesAgain: ({ w }, voters, term) =>
    voters.split(', ').every((voter) => w.ballots(voter, term).length > 1),
  ignores: ({ w }, member) =>
    did(w, member, (a) => (a.received?.term ?? Infinity) < a.before.term && a.sent.length === 0),
  inFlight: ({ w, move }) =>
    move.type === 'crash' && w.cluster.network.waiting.some(({ from }) => from === move.member),
  answer: ({ w, clients }, client, result) => {
    const call = w.calls[clients.indexOf(client)];
    return call !== undefined && !w.previous.answered.includes(call) && resultOf(call) === result;
  },
  loses: ({ w }, member, index) =>
    old(w, member).log.some((entry) => entry.index === index && !holds(w.member(member), entry)),
  commits: ({ w }, member, index) =>
    w.member(member).commit === index && old(w, member).commit < index,
  stores: ({ w }, member, index) => w.member(member).log.length === index,
  votes: ({ w }, member, candidate) =>
    did(w, member, ({ sent }) =>
      sent.some((m) => m.type === 'MsgVoteResp' && !m.reject && nameOf(m.to) === candidate),
    ),
  refuses: ({ w }, member) =>
    did(w, member, ({ sent }) => sent.some((each) => 'reject' in each && each.reject)),
  forgets: ({ w }, member) =>
    w.member(member).vote === 'S0' && w.ballots(member, w.member(member).term).length > 0,
  term: ({ w }, member, term) => w.member(member).term === term && old(w, member).term < term,
  lost: (moment, count) => lostCount(moment) === count,
};

export const FACT_CLAIMS: SentenceClaims<
  Catalog['facts'],
  { readonly w: Witness; readonly message: Message }
> = {
  last: ({ w, message: m }, member, index, term) =>
    m.type === 'MsgVote' && nameOf(m.from) === member
      ? m.index === index && m.logTerm === term
      : w.member(member).log.length === index && (w.member(member).log.at(-1)?.term ?? 0) === term,
  previous: ({ message: m }, index, term) =>
    m.type === 'MsgApp' && m.index === index && m.logTerm === term,
  entry: ({ message: m }, _, index, term) =>
    m.type === 'MsgApp' && m.entries.some((each) => each.index === index && each.term === term),
  removal: ({ message: m }) =>
    m.type === 'MsgApp' && m.entries.some(({ type }) => type !== 'EntryNormal'),
  carries: ({ message: m }, entries) =>
    m.type === 'MsgApp' && (m.entries.length === 0) === (entries === ''),
  commit: ({ message: m }, index) => 'commit' in m && m.commit === index,
  vote: ({ w }, member, term, vote) =>
    w.member(member).term === term &&
    (vote === undefined
      ? !w.ballots(member, term).includes(w.member(member).vote)
      : w.ballots(member, term).includes(vote)),
  term: ({ w }, member, term) => w.member(member).term === term,
  matches: ({ message: m }, member, index) =>
    m.type === 'MsgAppResp' && !m.reject && nameOf(m.from) === member && m.index === index,
  mismatch: ({ message: m }, member, index) =>
    m.type === 'MsgAppResp' && m.reject && nameOf(m.from) === member && m.index === index,
  down: ({ w }, member) => w.member(member).life !== 'up',
  cut: ({ w, message: m }) => w.cluster.network.isCut(nameOf(m.from), nameOf(m.to)),
  // The menu says this about moves, and never about a message.
  noMoves: () => false,
};
