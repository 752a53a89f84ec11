/**
 * Verifies feed items against the run. For facts that merely copy their event, only the event type
 * is checked.
 */

import { isTrueFailure } from '#runtime/explain/testing/failure-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import type { RecordedEvent } from '#runtime/explain/testing/witness.ts';
import { isTruePrelude, wasForced } from '#runtime/explain/testing/win-claims.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { isRequestRecord, type RequestRecord } from '#protocol/request-record.ts';
import { isIgnoredVote } from '#protocol/ignored-vote.ts';

type Kind = Exclude<FeedEvent, RequestRecord>['type'];
type Check<K extends Kind> = (
  fact: Extract<FeedEvent, { readonly type: K }>,
  recorded: RecordedEvent,
  m: Moment,
  item: FeedItem,
) => boolean;

/** Creates a check that only verifies the event type. */
const hasEventType =
  (type: RecordedEvent['event']['type']) =>
  (_fact: FeedEvent, { event }: RecordedEvent): boolean =>
    event.type === type;

/** Returns whether a member satisfied a condition around the time of an event. */
const wasThen = (
  m: Moment,
  recorded: RecordedEvent,
  holds: Parameters<Moment['memberWas']>[1],
): boolean =>
  m.witness.stills(recorded.at).some((still) => {
    const slot = still.slots.find(({ actor }) => actor === recorded.actor);
    return slot !== undefined && holds(slot, still);
  });

const CHANGE_EVENTS = {
  killed: 'member-killed',
  'lost-power': 'member-killed',
  restarted: 'member-started',
  frozen: 'member-frozen',
  thawed: 'member-thawed',
  'timed-out': 'became-pre-candidate',
} as const;

/** A folded action has the ID of its last event, or of its command if it had no events. */
const isActionTrue: Check<'action'> = (fact, { event }, m, item) => {
  switch (fact.kind) {
    case 'members':
      return event.type === CHANGE_EVENTS[fact.change];
    case 'links':
    case 'link-group':
      return (
        event.type === 'link-changed' &&
        fact.setting.split(' ').every((each) => event.setting.split(' ').includes(each))
      );
    case 'timers':
      return event.type === 'timer-set';
    case 'message':
      return event.type === 'command';
    case 'repaired':
    case 'unrepaired':
      return m.witness.get(item.cause)?.event.type === 'command';
  }
};

const FEED: { readonly [K in Kind]: Check<K> } = {
  'election-timeout': ({ ticks }, { event }) =>
    event.type === 'election-started' && event.reason === 'timeout' && event.ticks === ticks,
  'became-follower': ({ lead }, recorded, m) => {
    if (recorded.event.type === 'leader-found') return m.idName(recorded.event.leader) === lead;
    return (
      recorded.event.type === 'became-follower' &&
      (recorded.event.lead === 0n ? undefined : m.idName(recorded.event.lead)) === lead
    );
  },
  'became-pre-candidate': hasEventType('became-pre-candidate'),
  'became-candidate': (_fact, { event }, _m, item) =>
    event.type === 'became-candidate' && event.term === item.term,
  'became-leader': ({ votes, voters, after }, recorded, m, item) =>
    recorded.event.type === 'became-leader' &&
    recorded.event.term === item.term &&
    (after === undefined || isTruePrelude(after, recorded, m)) &&
    votes * 2 > voters &&
    wasThen(m, recorded, ({ status }) => status?.voters.length === voters),
  'stepped-down': ({ reason, byMember, newTerm, isForced = false }, recorded, m) => {
    if (isForced !== wasForced(m, recorded)) return false;
    const { event } = recorded;
    if (
      event.type !== 'became-follower' ||
      !wasThen(m, recorded, ({ status }) => status?.role === 'leader')
    )
      return false;
    if (reason === 'rejected') {
      const delivered = m.witness.get(recorded.cause)?.event;
      const sent =
        delivered?.type === 'message-delivered' ? m.witness.get(delivered.sent) : undefined;
      return (
        sent?.event.type === 'message-sent' &&
        sent.event.reject &&
        sent.event.term === newTerm &&
        event.term === newTerm &&
        m.name(sent.actor) === byMember
      );
    }
    if (reason !== 'higher-term')
      return event.reason === (reason === 'removed' ? 'left-voters' : 'quorum-not-active');
    return (
      event.term === newTerm && (event.lead === 0n ? undefined : m.idName(event.lead)) === byMember
    );
  },
  'leader-refused': ({ to, kind, staleTerm, ownTerm }, { event }, m) =>
    event.type === 'lower-term-rejected' &&
    m.idName(event.peer) === to &&
    event.message === kind &&
    event.messageTerm === staleTerm &&
    event.term === ownTerm &&
    staleTerm < ownTerm,
  'vote-granted': ({ to, pre }, { event }, m) =>
    event.type === 'vote-cast' &&
    m.idName(event.peer) === to &&
    pre === (event.message === 'MsgPreVote'),
  'vote-refused': (fact, recorded, m) => {
    const { to, reason, votedFor, leader } = fact;
    const { event } = recorded;
    if (
      (event.type !== 'vote-rejected' && event.type !== 'vote-ignored-in-lease') ||
      isIgnoredVote(fact) !== (event.type === 'vote-ignored-in-lease') ||
      m.idName(event.peer) !== to
    )
      return false;
    if (reason === 'already-voted')
      return wasThen(
        m,
        recorded,
        ({ status }) => status !== undefined && m.idName(status.vote) === votedFor,
      );
    return (
      leader === undefined ||
      wasThen(m, recorded, ({ status }) => status !== undefined && m.idName(status.lead) === leader)
    );
  },
  appended: ({ index, count }, { event }) =>
    event.type === 'entries-appended' &&
    event.proposed &&
    event.last === index &&
    event.last - event.first + 1 === count,
  replicated: ({ index, count, to }, { event }, m) =>
    event.type === 'message-sent' &&
    event.index + event.entries === index &&
    event.entries === count &&
    to.includes(m.idName(event.to) ?? ''),
  acknowledged: ({ index, from }, { event }, m) => {
    const sent = event.type === 'message-delivered' ? m.witness.get(event.sent) : undefined;
    return (
      sent?.event.type === 'message-sent' &&
      sent.event.index === index &&
      !sent.event.reject &&
      m.name(sent.actor) === from
    );
  },
  'append-refused': ({ index, from, missing }, { event, at }, m) => {
    if (
      event.type !== 'append-rejection-received' ||
      event.index !== index ||
      m.idName(event.peer) !== from
    )
      return false;
    const refused = m.witness
      .core('append-rejected')
      .findLast(
        (recorded) =>
          recorded.at <= at && m.name(recorded.actor) === from && recorded.event.index === index,
      );
    return missing === undefined || missing === (refused?.event.ownTerm === 0);
  },
  truncated: ({ from, existingTerm, newTerm }, { event }) =>
    event.type === 'conflict-found' &&
    event.index === from &&
    event.existingTerm === existingTerm &&
    event.conflictingTerm === newTerm,
  committed: ({ index, entryTerm, holders }, recorded, m) =>
    recorded.event.type === 'commit-advanced' &&
    (entryTerm === undefined || wasThen(m, recorded, ({ status }) => status?.term === entryTerm)) &&
    recorded.event.index === index &&
    wasThen(m, recorded, ({ status }) => holders.length * 2 > (status?.voters.length ?? 0)),
  applied: ({ index, entryTerm }, { event }) =>
    event.type === 'applied' &&
    event.index === index &&
    'term' in event &&
    event.term === entryTerm,
  saved: hasEventType('save-completed'),
  forwarded: ({ to }, { event }, m) =>
    event.type === 'request-proposed' && event.forwarded && m.idName(event.to) === to,
  request: ({ client }, { event }, m) =>
    event.type === 'request-received' && m.name(event.client) === client,
  answered: ({ client, ok, error }, { event }, m) =>
    event.type === 'request-answered' &&
    m.name(event.client) === client &&
    ok === (event.code === 0) &&
    error === event.message,
  'watch-created': hasEventType('watch-created'),
  'watch-fired': hasEventType('watch-delivered'),
  'watch-cancelled': ({ reason }, { event }) =>
    event.type === 'watch-cancelled' && event.reason === reason,
  'lease-expired': (_fact, { event }, m) =>
    event.type === 'applied' &&
    'what' in event &&
    event.what === 'lease-revoke' &&
    m.witness.trace('request-proposed').every((each) => each.event.request !== event.request),
  'snapshot-sent': ({ to, index }, { event }, m) =>
    event.type === 'snapshot-sent' && m.idName(event.peer) === to && event.index === index,
  'snapshot-applied': hasEventType('snapshot-applied'),
  'log-compacted': hasEventType('log-compacted'),
  recovered: hasEventType('recovered'),
  started: hasEventType('member-started'),
  killed: ({ powerLoss }, { event }) =>
    event.type === 'member-killed' && event.powerLoss === powerLoss,
  frozen: hasEventType('member-frozen'),
  thawed: hasEventType('member-thawed'),
  wiped: hasEventType('member-wiped'),
  crashed: hasEventType('member-crashed'),
  stopped: hasEventType('member-stopped'),
  'crash-armed': hasEventType('crash-point-armed'),
  'crash-point': hasEventType('crash-point-reached'),
  'disk-changed': hasEventType('disk-changed'),
  'clock-changed': hasEventType('clock-changed'),
  'timer-set': hasEventType('timer-set'),
  'client-changed': hasEventType('client-changed'),
  retried: hasEventType('call-retried'),
  partitioned: ({ sides }, { event }) =>
    event.type === 'network-partitioned' &&
    sides.map((side) => side.join(',')).join(' / ') === event.sides,
  action: isActionTrue,
  healed: hasEventType('network-healed'),
  'link-changed': hasEventType('link-changed'),
  'message-lost': ({ from, to, reason }, { event }, m) =>
    event.type === 'message-lost' &&
    m.name(event.from) === from &&
    m.name(event.to) === to &&
    (event.reason === reason || reason === 'dropped'),
  command: hasEventType('command'),
  'ticks-lost': hasEventType('save-completed'),
  // Generated by the page, with no trace event.
  violated: () => true,
};

/** Returns the time of an item's event. The user's request succeeds when its response arrives. */
function timeOf({ fact }: FeedItem, { event, at }: RecordedEvent, m: Moment): number | undefined {
  const isSuccess = fact.type === 'answered' && fact.ok && !fact.mayStillFail;
  if (!isSuccess || fact.client !== 'you' || event.type !== 'request-answered') return at;
  return m.witness
    .trace('call-ended')
    .find((end) => end.actor === event.client && end.event.call === event.call && !end.event.code)
    ?.at;
}

/** Returns whether a feed item matches an event that occurred by the moment's time. */
export function isFeedItemTrue(item: FeedItem, moment: Moment): boolean {
  if (isRequestRecord(item.fact))
    return item.at <= moment.at && isTrueFailure(item.fact, item, moment.witness);
  const recorded = moment.witness.get(item.id);
  if (recorded === undefined) return item.fact.type === 'violated';
  const check = FEED[item.fact.type] as Check<Kind>; // The check matches the fact's type.
  return (
    timeOf(item, recorded, moment) === item.at &&
    recorded.at <= moment.at &&
    check(item.fact, recorded, moment, item)
  );
}
