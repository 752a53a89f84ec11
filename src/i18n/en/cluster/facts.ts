/** English sentences for every event in a run. */

import { englishList } from '#i18n/en/cluster/list.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { RULE, type FactSentence } from '#i18n/fact-sentence.ts';
import { englishAction } from '#i18n/en/cluster/actions.ts';
import { englishChoice } from '#i18n/en/cluster/choices.ts';
import { englishFault, englishSubject } from '#i18n/en/cluster/faults.ts';
import { englishPropertyName } from '#i18n/en/cluster/properties.ts';
import { englishRequestRecord, englishRequestName } from '#i18n/en/cluster/requests.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { isUser } from '#i18n/user.ts';
import { unmarked, type MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';
import { isIgnoredVote } from '#protocol/ignored-vote.ts';

type FactOf<T extends FeedEvent['type']> = Extract<FeedEvent, { readonly type: T }>;

const entries = (count: number, index: number): string =>
  count === 1
    ? `entry ${index}`
    : count === 0
      ? 'no entries'
      : `entries ${index - count + 1}–${index}`;

/** Leaders of different terms can each have an entry at one index. */
const ofTerm = (term: number | undefined): string => (term === undefined ? '' : ` of term ${term}`);

const LOST: Readonly<Record<FactOf<'message-lost'>['reason'], string>> = {
  cut: 'the link is cut',
  loss: 'the link is unreliable',
  dead: 'it is not running',
  tls: 'the TLS handshake failed',
  dropped: 'you dropped it',
};

/** A request has no label if the run was restored while it was in progress. */
const request = ({ label }: { readonly label: string }, code: MarkCode): string =>
  label ? code(briefLabel(label)) : 'a request';

const who = (client: string): string => (isUser(client) ? 'you' : client);
const whose = (client: string): string => (isUser(client) ? 'your' : `${client}’s`);

/** Descriptions keyed by etcd-io/raft message type. */
const MESSAGES: Readonly<Record<string, string>> = {
  MsgApp: 'an AppendEntries request',
  MsgAppResp: 'an AppendEntries response',
  MsgHeartbeat: 'a heartbeat',
  MsgHeartbeatResp: 'a heartbeat response',
  MsgVote: 'a vote request',
  MsgVoteResp: 'a vote response',
  MsgPreVote: 'a pre-vote request',
  MsgPreVoteResp: 'a pre-vote response',
  MsgSnap: 'a snapshot',
  MsgProp: 'a forwarded proposal',
  MsgReadIndex: 'a ReadIndex request',
  MsgReadIndexResp: 'a ReadIndex response',
  MsgTimeoutNow: 'a TimeoutNow message',
};

/** Reasons for a rejected append, keyed by whether the preceding entry is missing. */
const NO_MATCH: Readonly<Record<string, string>> = {
  true: 'it has no such entry',
  false: 'it has a different entry there',
  undefined: 'that entry is missing or different',
};

const messageName = (kind: string): string => MESSAGES[kind] ?? `a message (${kind})`;

/** Ends the caption of a win, which must fit on one line in Present mode. */
function howWon({ after, votes, voters }: FactOf<'became-leader'>, winner: string): string {
  switch (after?.type) {
    case undefined:
      return ` with ${votes} of ${voters} votes`;
    case 'split-vote':
      return ' after a split vote';
    case 'log-behind':
      return `; ${after.member}’s log was outdated`;
    case 'returning-member':
      return `, which ${after.member === winner ? 'its' : `${after.member}’s`} return had forced`;
  }
}

function steppedDown(actor: string, fact: FactOf<'stepped-down'>): Omit<FactSentence, 'actor'> {
  switch (fact.reason) {
    case 'quorum-lost':
      if (fact.isForced) return { text: 'was forced to step down' };
      return {
        text: 'stepped down: it lost contact with a quorum for a full election timeout',
        short: `${actor} stepped down: it lost contact with a quorum`,
        rule: RULE.checkQuorum,
      };
    case 'higher-term':
      return {
        text: `stepped down: ${fact.byMember ?? 'another member'} has a higher term${fact.newTerm === undefined ? '' : `, ${fact.newTerm}`}`,
        rule: RULE.terms,
      };
    case 'rejected':
      return {
        text: `stepped down: ${fact.byMember ?? 'another member'} rejected its request and replied with a higher term${fact.newTerm === undefined ? '' : `, ${fact.newTerm}`}`,
        short: `${actor} stepped down: ${fact.byMember ?? 'another member'} rejected its stale term`,
        rule: RULE.terms,
      };
    case 'removed':
      return { text: 'stepped down: it is no longer a voting member' };
  }
}

function voteRefused(actor: string, fact: FactOf<'vote-refused'>): Omit<FactSentence, 'actor'> {
  const refused = `${isIgnoredVote(fact) ? 'ignored' : 'rejected'} ${fact.to}’s ${fact.pre ? 'pre-vote' : 'vote'} request`;
  switch (fact.reason) {
    case 'already-voted':
      return {
        text: `${refused}: it already voted for ${fact.votedFor === actor ? 'itself' : (fact.votedFor ?? 'another member')} in this term`,
        rule: RULE.election,
      };
    case 'log-behind':
      return { text: `${refused}: its own log is more up to date`, rule: RULE.upToDate };
    case 'lease':
      if (fact.isRejected)
        return { text: `${refused}: this term already has a leader`, rule: RULE.election };
      if (fact.leader === actor)
        return { text: `${refused}: it is the leader`, rule: RULE.checkQuorum };
      return {
        text: `${refused}: it heard from ${fact.leader ?? 'a leader'} less than an election timeout ago`,
        short: `${actor} ${refused}: it heard from ${fact.leader ?? 'a leader'} recently`,
        rule: RULE.checkQuorum,
      };
    case 'lower-term':
      return { text: `${refused}: the request has a stale term`, rule: RULE.terms };
  }
}

/** Names the smaller sides first, because they are the ones that are cut off. */
function partitioned(sides: FactOf<'partitioned'>['sides']): string {
  const sorted = sides
    .map((side) => side.map(englishSubject))
    .toSorted((a, b) => a.length - b.length);
  const [few, many, third] = sorted;
  if (few === undefined || many === undefined) return 'has all members on the same side';
  if (third !== undefined)
    return `is partitioned into ${sides.length} groups: ${sorted.map(englishList).join('; ')}`;
  return `is partitioned: ${englishList(few)} ${few.length === 1 ? 'is' : 'are'} cut off from ${many.length > 2 ? 'the rest' : englishList(many)}`;
}

/** Returns the long and short forms of an event. */
export function englishFact(item: FeedItem, code = unmarked): FactSentence {
  const { fact } = item;
  const actor = englishSubject(item.member ?? 'the network');
  const choice = englishChoice(item);
  if (choice !== undefined) return { actor, text: choice };
  switch (fact.type) {
    case 'election-timeout':
      return {
        actor,
        text: `reached its election timeout after ${fact.ticks} ticks without a leader, about ${formatShortDuration(fact.afterMicros)} by its clock (randomized${fact.skipped ? '; the first timeout after startup is shortened' : ''})`,
        short: `${actor} reached its election timeout`,
        rule: RULE.election,
      };
    case 'became-follower':
      return fact.lead === undefined
        ? {
            actor,
            text: `became a follower in term ${item.term ?? '?'}; it does not know the leader yet`,
            short: `${actor} is waiting for the leader of term ${item.term ?? '?'}`,
            rule: RULE.terms,
          }
        : {
            actor,
            text: `follows ${fact.lead} as the leader of term ${item.term ?? '?'}`,
            short: `${actor} follows ${fact.lead}`,
            rule: RULE.election,
          };
    case 'became-pre-candidate':
      return {
        actor,
        text: 'started a pre-vote to check that it can win before incrementing its term',
        short: `${actor} started a pre-vote to check that it can win`,
        rule: RULE.preVote,
      };
    case 'became-candidate':
      return {
        actor,
        text: `became a candidate in term ${item.term ?? '?'}, voted for itself and requested votes`,
        short: `${actor} started an election for term ${item.term ?? '?'}`,
        rule: RULE.election,
      };
    case 'became-leader':
      return {
        actor,
        text: `became leader in term ${item.term ?? '?'} with ${fact.votes} of ${fact.voters} votes`,
        short: `${actor} won the election for term ${item.term ?? '?'}${howWon(fact, actor)}`,
        rule: RULE.election,
      };
    case 'stepped-down':
      return { actor, ...steppedDown(actor, fact) };
    case 'vote-granted':
      return fact.pre
        ? {
            actor,
            text: `granted ${fact.to} a pre-vote: it has no active leader, and the candidate’s log is at least as up to date`,
            short: `${actor} granted ${fact.to} a pre-vote`,
            rule: RULE.preVote,
          }
        : {
            actor,
            text: `voted for ${fact.to}: the candidate’s log is at least as up to date as its own`,
            short: `${actor} voted for ${fact.to}`,
            rule: RULE.upToDate,
          };
    case 'leader-refused':
      return {
        actor,
        text: `rejected ${messageName(fact.kind)} from ${fact.to}: term ${fact.staleTerm} is stale, so it replied with its own term, ${fact.ownTerm}`,
        short: `${actor} rejected ${messageName(fact.kind)} from ${fact.to}: term ${fact.staleTerm} is stale`,
        rule: RULE.terms,
      };
    case 'vote-refused':
      return { actor, ...voteRefused(actor, fact) };
    case 'appended':
      return {
        actor,
        text: `appended ${entries(fact.count, fact.index)}${ofTerm(item.term)} to its log${fact.label === '' ? '' : `: ${code(briefLabel(fact.label))}`}`,
        rule: RULE.replication,
      };
    case 'replicated':
      return {
        actor,
        text: `sent ${entries(fact.count, fact.index)} to ${englishList(fact.to)}`,
        rule: RULE.replication,
      };
    case 'acknowledged':
      return {
        actor,
        text: `learned that ${fact.from} has replicated the log up to index ${fact.index}`,
        short: `${actor} learned that ${fact.from} has entry ${fact.index} on disk`,
        rule: RULE.replication,
      };
    case 'append-refused':
      return {
        actor,
        text: `could not append to ${fact.from}’s log after index ${fact.index}: ${NO_MATCH[String(fact.missing)] ?? ''}; ${fact.from} suggests retrying after ${fact.hint}`,
        short: `${fact.from} rejected the entries from ${actor}: the preceding entry is missing or different`,
        rule: RULE.replication,
      };
    case 'truncated':
      return {
        actor,
        text: `truncated its log from index ${fact.from}: its entries from term ${fact.existingTerm} conflict with the leader’s from term ${fact.newTerm}`,
        short: `${actor} removed its conflicting entries from index ${fact.from} on`,
        rule: RULE.replication,
      };
    case 'committed':
      return {
        actor,
        text: `committed up to index ${fact.index}${ofTerm(fact.entryTerm)}${fact.holders.length === 0 ? '' : `: ${englishList(fact.holders)} ${fact.holders.length === 1 ? 'has' : 'have'} it, forming a quorum`}`,
        short: `Entry ${fact.index}${ofTerm(fact.entryTerm)} was committed${fact.holders.length < 2 ? '' : `: ${englishList(fact.holders)} have it on disk`}`,
        rule: RULE.commit,
      };
    case 'applied':
      return {
        actor,
        text: `applied entry ${fact.index}${ofTerm(fact.entryTerm)}${fact.label === '' ? '' : ` (${code(briefLabel(fact.label))})`}${fact.revision > 0 ? `: its store is at revision ${fact.revision}` : ''}`,
        short: `${actor} applied entry ${fact.index}${ofTerm(fact.entryTerm)}${fact.label === '' ? '' : `: ${code(briefLabel(fact.label))}`}`,
      };
    case 'saved':
      return {
        actor,
        text: `synced ${fact.bytes} bytes to its write-ahead log, up to entry ${fact.lastIndex}`,
        short: `${actor} synced its log to disk, up to entry ${fact.lastIndex}`,
        rule: RULE.persistence,
      };
    case 'forwarded':
      return {
        actor,
        text: `is not the leader, so it forwarded ${request(fact, code)} to ${fact.to}`,
        rule: RULE.clients,
      };
    case 'request':
      return {
        actor: fact.client,
        text: `sent ${request(fact, code)}${item.member === undefined ? '' : ` to ${item.member}`}`,
        short:
          item.member && `${item.member} received ${request(fact, code)} from ${who(fact.client)}`,
      };
    case 'answered':
      if (fact.ok && fact.mayStillFail === true)
        return {
          actor,
          text: `responded to a call from ${fact.label ? `${whose(fact.client)} ${request(fact, code)}` : who(fact.client)}`,
        };
      return fact.ok
        ? {
            actor,
            text: `responded to ${who(fact.client)}: ${request(fact, code)} succeeded${fact.revision > 0 ? `, revision ${fact.revision}` : ''}`,
            short: isUser(fact.client)
              ? `Your ${fact.label ? request(fact, code) : 'request'} succeeded`
              : undefined,
          }
        : {
            actor,
            text: `could not complete ${whose(fact.client)} ${englishRequestName(fact.label, code)}: ${fact.error}`,
          };
    case 'request-waiting':
    case 'request-resumed':
    case 'read-stale':
    case 'request-failed':
    case 'write-settled':
      return englishRequestRecord(fact, code);
    case 'watch-created':
      return {
        actor,
        text: `created a watch on ${code(fact.label)} for ${who(fact.client)}${fact.startRevision > 0 ? `, from revision ${fact.startRevision}` : ''}`,
      };
    case 'watch-fired':
      return {
        actor,
        text: `notified ${whose(fact.client)} watch of ${fact.events === 1 ? 'one change' : `${fact.events} changes`}, revision ${fact.revision}`,
      };
    case 'watch-cancelled':
      return {
        actor,
        text: `canceled ${whose(fact.client)} watch${fact.reason === '' ? '' : `: ${fact.reason}`}`,
      };
    case 'lease-expired':
      return {
        actor: 'A lease',
        text: `expired: the leader got no renewal within its TTL${fact.key && `, so etcd deleted ${code(briefLabel(fact.key))} and any other keys attached to it`}`,
        short: fact.key
          ? `The lease of ${code(briefLabel(fact.key))} expired, so its keys were deleted`
          : 'A lease expired',
      };
    case 'snapshot-sent':
      return {
        actor,
        text: `sent ${fact.to} a snapshot up to index ${fact.index}: the entries it needs have been compacted`,
        rule: RULE.compaction,
      };
    case 'snapshot-applied':
      return {
        actor,
        text: `replaced its state with a snapshot up to entry ${fact.index}`,
        rule: RULE.compaction,
      };
    case 'log-compacted':
      return {
        actor,
        text: `compacted its log up to entry ${fact.index}: a snapshot covers those entries`,
        rule: RULE.compaction,
      };
    case 'recovered':
      return {
        actor,
        text: `recovered ${fact.entries} entries from disk: last index ${fact.lastIndex}, commit index ${fact.commit}`,
        rule: RULE.persistence,
      };
    case 'started':
      return {
        actor,
        text: fact.incarnation > 1 ? `restarted (run ${fact.incarnation})` : 'started',
        short: `${actor} ${fact.incarnation > 1 ? 'restarted' : 'started'}`,
      };
    case 'killed':
      return {
        actor,
        text: fact.powerLoss
          ? 'lost power: unsynced writes are lost'
          : 'was killed: in-memory state is lost, but its disk survives',
        short: `${actor} ${fact.powerLoss ? 'lost power: only synced writes survive' : 'was killed: its disk survives'}`,
      };
    case 'frozen':
      return { actor, text: 'was frozen: its process is suspended' };
    case 'thawed':
      return { actor, text: 'was thawed: its process resumed' };
    case 'wiped':
      return { actor, text: 'lost its disk: its log, votes and keys are gone' };
    case 'crashed':
    case 'crash-armed':
    case 'crash-point':
    case 'disk-changed':
    case 'clock-changed':
    case 'timer-set':
    case 'client-changed':
    case 'retried':
    case 'link-changed':
      return englishFault(fact, actor);
    case 'action':
      return englishAction(fact, englishList);
    case 'stopped':
      return { actor, text: `exited: ${fact.reason}` };
    case 'partitioned':
      return {
        actor: 'the network',
        text: partitioned(fact.sides),
      };
    case 'healed':
      return { actor: 'the network', text: 'is healed: all members can reach each other' };
    case 'message-lost':
      // The recipient is down, so do not attribute the loss to the network.
      if (fact.reason === 'dead')
        return {
          actor: fact.to,
          text: `missed ${messageName(fact.kind)} from ${fact.from}: ${LOST.dead}`,
        };
      return {
        actor: 'the network',
        text: `lost ${messageName(fact.kind)} from ${fact.from} to ${fact.to}: ${LOST[fact.reason]}`,
      };
    case 'command':
      return { actor: 'you', text: code(fact.line) };
    case 'ticks-lost':
      return {
        actor,
        text: `missed ${fact.count === 1 ? 'one tick' : `${fact.count} ticks`} while its disk was busy: its timers run late`,
      };
    case 'violated':
      return {
        actor: 'the checker',
        text: `found a violation of “${englishPropertyName(fact.property)}”: ${fact.detail}`,
      };
  }
}
