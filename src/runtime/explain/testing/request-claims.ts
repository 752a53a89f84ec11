/** Verifies reasons about requests, watches, keys and the network against the run. */

import { fromUtf8, utf8 } from '#base/bytes.ts';
import { wereActive } from '#runtime/explain/testing/win-claims.ts';
import type { Claims } from '#runtime/explain/testing/claim.ts';
import { isTrueObstacle, wasRemoved } from '#runtime/explain/testing/failure-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import { simMemberOf, type RecordedEvent } from '#runtime/explain/testing/witness.ts';

const majority = (of: number): number => Math.floor(of / 2) + 1;
const sorted = (names: readonly string[]): string => [...names].sort().join();

const applied = (m: Moment, member: string, index: number, count: number): boolean =>
  count < index && m.memberWas(member, ({ status }) => (status?.applied ?? 0) === count);

/** Returns whether the event's process received a signal at the same time. */
const wasSignalled = (m: Moment, { actor, at }: RecordedEvent): boolean =>
  m.trace('process-signalled').some((recorded) => recorded.actor === actor && recorded.at === at);

export const REQUEST_CLAIMS: Claims<
  | 'obstacle'
  | 'held-by-network'
  | 'committed-after-heal'
  | 'waits-for-leader'
  | 'not-serving'
  | 'forwarded-to'
  | 'waits-for-read-index'
  | 'got-read-index'
  | 'waits-to-apply'
  | 'answer-on-the-way'
  | 'streams'
  | 'local-read'
  | 'no-timeout'
  | 'error'
  | 'deadline'
  | 'not-connected'
  | 'connection-broke'
  | 'stream-needs-leader'
  | 'watch-from'
  | 'compacted'
  | 'closed-by-client'
  | 'server-refused'
  | 'key-state'
  | 'lease-state'
  | 'lease-gone'
> = {
  obstacle: ({ obstacle, call }, m) => isTrueObstacle(obstacle, call, m.at, m.witness),
  'held-by-network': ({ client, member }, m) => m.isCut(client, member) || m.isCut(member, client),
  'committed-after-heal': ({ member, leader }, m) =>
    m.recorded?.event.type === 'network-healed' && m.isCut(member, leader),
  'waits-for-leader': ({ member }, m) =>
    m.memberWas(member, ({ life, status }) => life === 'up' && status?.lead === 0n),
  'not-serving': async ({ member, waitsFor, held }, m) => {
    const raft = await m.raft(member);
    return (
      raft !== undefined &&
      !raft.serving &&
      raft.held === held &&
      (raft.lead === 0n) === (waitsFor === 'leader')
    );
  },
  'forwarded-to': ({ member, leader, arrived }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'request-proposed' ||
      !recorded.event.forwarded ||
      recorded.actor !== m.actor(member)
    )
      return false;
    // A disk write can hold back the message, and so can the one before it.
    const times = m
      .trace('save-completed')
      .filter(({ actor, at }) => actor === recorded.actor && at > recorded.at)
      .slice(0, 2)
      .map(({ at }) => at);
    const sent = m
      .journeys(member, leader, ['MsgProp'])
      .filter((journey) => [recorded.at, ...times].includes(journey.sent.at));
    return sent.some(({ end }) => (end?.event.type === 'message-delivered') === arrived);
  },
  'waits-for-read-index': ({ member, leader }, m) =>
    m.memberWas(
      member,
      ({ life, status }) =>
        life === 'up' &&
        status !== undefined &&
        (status.lead === 0n ? undefined : m.idName(status.lead)) === leader,
    ),
  'got-read-index': ({ member, index }, m) =>
    m.recorded?.event.type === 'read-confirmed' &&
    m.recorded.actor === m.actor(member) &&
    m.recorded.event.index === index,
  'waits-to-apply': ({ member, index, applied: count }, m) => applied(m, member, index, count),
  'answer-on-the-way': ({ member, client }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'request-answered' ||
      recorded.actor !== m.actor(member) ||
      recorded.event.client !== m.actor(client)
    )
      return false;
    return m.witness
      .effectsOf(recorded.id)
      .every(({ event, at }) => event.type !== 'call-delivered' || at >= m.at);
  },
  // These explain only the user's own requests, and the checked runs have none.
  'local-read': () => false,
  'no-timeout': () => false,
  streams: (_, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'call-opened' ||
      !/Watch|KeepAlive|Snapshot|Observe/.test(recorded.event.method)
    )
      return false;
    const { call } = recorded.event;
    return ![...m.trace('call-cancelled'), ...m.trace('call-ended')].some(
      ({ actor, event, at }) => actor === recorded.actor && event.call === call && at < m.at,
    );
  },
  error: ({ text }, m) => {
    const event = m.recorded?.event;
    return event !== undefined && 'message' in event && event.message === text;
  },
  'not-connected': ({ client, endpoint }, m) => {
    const event = m.recorded?.event;
    return (
      event?.type === 'call-failed' &&
      event.reason === 'refused' &&
      event.endpoint === endpoint &&
      event.client === m.actor(client)
    );
  },
  'connection-broke': (_, m) =>
    m.recorded?.event.type === 'call-failed' && m.recorded.event.reason === 'broken',
  'stream-needs-leader': ({ member }, m) =>
    m.memberWas(member, ({ life, status }) => life === 'up' && status?.lead === 0n),
  deadline: ({ client }, m) =>
    m.recorded?.event.type === 'call-cancelled' &&
    m.recorded.actor === m.actor(client) &&
    !wasSignalled(m, m.recorded),
  'watch-from': ({ revision }, m) =>
    m.recorded?.event.type === 'watch-created' && m.recorded.event.startRevision === revision,
  compacted: ({ member, revision }, m) =>
    m.memberWas(member, ({ status }) => status?.compactRevision === revision),
  'closed-by-client': ({ client }, m) =>
    (m.recorded?.event.type === 'watch-cancelled' && m.recorded.event.client === m.actor(client)) ||
    (m.recorded?.event.type === 'call-cancelled' && m.recorded.actor === m.actor(client)),
  'server-refused': ({ text }, m) =>
    m.recorded?.event.type === 'watch-cancelled' && m.recorded.event.reason === text,
  'key-state': async ({ key, value, revision, version, member }, m) => {
    const question = {
      type: 'keys',
      key: utf8(key),
      rangeEnd: new Uint8Array(0),
      revision: 0,
      limit: 1,
    } as const;
    const [found] = (await m.ask(member, question))?.keys ?? [];
    if (found === undefined) return value === undefined;
    return (
      fromUtf8(found.value) === value && found.modRevision === revision && found.version === version
    );
  },
  'lease-state': async ({ lease, member, keys }, m) => {
    const answer = await m.ask(member, { type: 'leases' });
    const found = answer?.leases.find(({ id }) => id.toString(16) === lease);
    return found !== undefined && sorted(found.keys.map((key) => fromUtf8(key))) === sorted(keys);
  },
  'lease-gone': async ({ lease, member }, m) => {
    const answer = await m.ask(member, { type: 'leases' });
    return answer?.leases.every(({ id }) => id.toString(16) !== lease) === true;
  },
};

export const NETWORK_CLAIMS: Claims<
  | 'message'
  | 'alive'
  | 'split'
  | 'minority-side'
  | 'blocked'
  | 'link-setting'
  | 'fault-forgotten'
  | 'by-chance'
  | 'chosen-by-user'
  | 'dropped-by-user'
  | 'inbox-full'
  | 'crash'
  | 'loading'
  | 'disk-unusable'
  | 'slow-disk'
  | 'removed'
  | 'restart-helps'
> = {
  message: ({ from, to, state, micros, loss }, m) => {
    const { recorded } = m;
    const isEnd =
      recorded !== undefined &&
      /^(message-delivered|message-lost|call-delivered)$/.test(recorded.event.type);
    const sent = isEnd ? m.witness.get(recorded.cause) : recorded;
    if (sent === undefined || m.name(sent.actor) !== from) return false;
    const ends = m.witness
      .effectsOf(sent.id)
      .filter(
        ({ event, at }) => at <= m.at && /^(message-|call-)(delivered|lost)$/.test(event.type),
      );
    if (state === 'travels') return to !== '' && ends.every(({ at }) => at === m.at);
    return ends.some(({ event, at }) => {
      if (at - sent.at !== micros) return false;
      if (event.type === 'message-lost')
        return (
          state === 'lost' &&
          (event.to === 0 || m.name(event.to) === to) &&
          (event.reason === loss || loss === 'dropped')
        );
      return state === 'arrived';
    });
  },
  alive: ({ up, down, faults, needed, of }, m) =>
    wereActive(faults, m) &&
    needed === majority(of) &&
    up.length + down.length === of &&
    up.every((name) => m.memberWas(name, ({ life }) => life === 'up')) &&
    down.every((name) => m.was((still) => simMemberOf(still, name)?.life !== 'up')) &&
    m.was((still) => still.slots.some(({ status }) => status?.voters.length === of)),
  // No member can reach a quorum of running voters.
  split: ({ sides, needed }, m) =>
    sides.every((side) => side.length < needed) &&
    m.was((still) => {
      const living = still.slots.filter(
        ({ life, status }) => life === 'up' && status !== undefined,
      );
      return living.every((slot) => {
        const voters = living.filter(
          ({ status }) => status !== undefined && slot.status?.voters.includes(status.id),
        );
        return (
          !sides.flat().includes(slot.name) ||
          voters.filter(({ name }) => name === slot.name || m.inTouch(still, name, slot.name))
            .length < needed
        );
      });
    }),
  'minority-side': ({ member, side, needed, of }, m) =>
    needed === majority(of) &&
    side.length < needed &&
    m.memberWas(member, (slot, still) => {
      const voters = still.slots.filter(
        ({ status, life }) =>
          life === 'up' && status !== undefined && slot.status?.voters.includes(status.id),
      );
      const own = still.sides.find((each) => each.includes(slot.actor)) ?? [];
      return (
        slot.status?.voters.length === of &&
        sorted(voters.filter(({ actor }) => own.includes(actor)).map(({ name }) => name)) ===
          sorted(side)
      );
    }),
  blocked: ({ from, to }, m) => m.isCut(from, to),
  'link-setting': ({ from, to, setting }, m) => {
    const parts = m
      .trace('link-changed')
      .filter(({ event }) => m.name(event.from) === from && m.name(event.to) === to)
      .flatMap(({ event }) => event.setting.split(' '));
    const latest = new Map(parts.map((part) => [part.split('=')[0], part]));
    return setting.split(' ').every((part) => latest.get(part.split('=')[0]) === part);
  },
  'fault-forgotten': (_fact, m) => m.trace('command').length > 1,
  'by-chance': ({ from, to }, m) =>
    m.was(({ lossy }) => lossy.has(`${m.actor(from)}>${m.actor(to)}`)),
  'chosen-by-user': (_fact, m) => m.recorded?.event.type === 'message-delivered',
  'dropped-by-user': (_fact, m) => m.recorded?.event.type === 'command',
  'inbox-full': ({ member }, m) => m.memberWas(member, ({ life }) => life === 'frozen'),
  crash: ({ member, reason }, m) =>
    m.memberWas(member, ({ crash }) => crash === reason) ||
    (m.recorded?.event.type === 'member-crashed' && m.recorded.event.reason === reason),
  loading: ({ member }, m) =>
    m.memberWas(member, ({ busy }) => busy === 'loading' || busy === 'replaying'),
  'disk-unusable': ({ member, problem }, m) =>
    problem === 'wiped'
      ? m.trace('member-wiped').some(({ event }) => event.member === m.actor(member))
      : m.memberWas(
          member,
          ({ disk }) =>
            ({ corrupt: disk.isCorrupt, full: disk.full, fsync: disk.failFsync })[problem],
        ),
  'slow-disk': ({ member, micros, isDone }, m) => {
    const { recorded } = m;
    if (recorded?.event.type !== 'save-submitted' || recorded.actor !== m.actor(member))
      return false;
    const { op } = recorded.event;
    const done = m
      .trace('save-completed')
      .find(
        ({ actor, event, place }) =>
          actor === recorded.actor && event.op === op && place > recorded.place,
      );
    return isDone === (done !== undefined) && micros === (done ?? m).at - recorded.at;
  },
  removed: ({ member }, m) => m.memberWas(member, wasRemoved),
  // It has an intact disk and is still a member.
  'restart-helps': ({ member }, m) =>
    m.memberWas(
      member,
      ({ disk, begun, ended }) =>
        begun.length > 0 && !disk.isCorrupt && !disk.full && !disk.failFsync && ended !== 'removed',
    ),
};
