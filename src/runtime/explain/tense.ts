/** Decides which parts of an explanation no longer describe the displayed time. */

import { isRunning } from '#base/process-status.ts';
import type { WhyFact, WhyQuestion, WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRequestRecord } from '#protocol/request-record.ts';
import { whyNoLeader } from '#runtime/explain/cluster.ts';
import {
  nameOf,
  simMemberNamed,
  simMembers,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { formatFaultSettings, type Setting } from '#sim/run/format-settings.ts';
import { diskProblemOf, type SimMember } from '#sim/state/sim-member.ts';

function differs(setting: string, current: Readonly<Record<string, Setting>>): boolean {
  const active = formatFaultSettings(current).split(' ');
  return setting.split(' ').some((each) => !active.includes(each));
}

function linkDiffers(context: ExplainContext, from: string, to: string, setting: string): boolean {
  const link = context.run.sim.core.links
    .all()
    .find((each) => nameOf(context, each.from) === from && nameOf(context, each.to) === to);
  if (link === undefined) return true;
  const { cut, latency, loss, duplicate, reorder, bandwidth } = link;
  return differs(setting, { cut, latency, loss, duplicate, reorder, bandwidth });
}

const diskDiffers = ({ disk, latency }: SimMember, setting: string): boolean =>
  differs(setting, {
    full: disk.full,
    failFsync: disk.failFsync,
    corrupt: disk.isCorrupt,
    walLatency: latency.wal,
    backendLatency: latency.backend,
  });

const sidesKey = (sides: readonly (readonly string[])[]): string =>
  sides
    .map((side) => side.toSorted().join())
    .sort()
    .join('/');

/**
 * Returns whether a matching feed item came after a time. A fault that was repaired and injected
 * again leaves the same state, so only the events tell the two apart.
 */
function isFollowedBy(
  { index, end, now, run }: ExplainContext,
  at: number,
  holds: (item: FeedItem) => boolean,
): boolean {
  const isMatch = (item: FeedItem | undefined): boolean =>
    item !== undefined && at < item.at && item.at <= now && holds(item);
  return (
    run.recentFacts.some(isMatch) ||
    index.lastOf(end, CHANGES, ({ id }) => isMatch(index.itemOf(id))) !== undefined
  );
}

const CHANGES = [
  'network-healed',
  'network-partitioned',
  'link-changed',
  'member-started',
  'member-thawed',
  'disk-changed',
  'clock-changed',
] as const;

const healedSince = (context: ExplainContext, at: number): boolean =>
  isFollowedBy(context, at, ({ fact }) => fact.type === 'healed');

const resumedSince = (context: ExplainContext, name: string | undefined, at: number): boolean =>
  isFollowedBy(
    context,
    at,
    ({ fact, member }) => member === name && (fact.type === 'started' || fact.type === 'thawed'),
  );

/** Returns whether a later setting gives one of the same names a different value. */
const overrides = (later: string, setting: string): boolean =>
  setting.split(' ').some((each) => {
    const name = each.slice(0, each.indexOf('=') + 1);
    return later.split(' ').some((other) => other.startsWith(name) && other !== each);
  });

/** Returns whether a later event ended an item's fault, even if it has been injected again. */
function wasRepaired(context: ExplainContext, { fact, member, at }: FeedItem): boolean {
  switch (fact.type) {
    case 'partitioned':
      return isFollowedBy(
        context,
        at,
        ({ fact: later }) =>
          later.type === 'healed' ||
          (later.type === 'partitioned' && sidesKey(later.sides) !== sidesKey(fact.sides)),
      );
    case 'link-changed':
      return isFollowedBy(
        context,
        at,
        ({ fact: later }) =>
          later.type === 'healed' ||
          (later.type === 'link-changed' &&
            later.from === fact.from &&
            later.to === fact.to &&
            overrides(later.setting, fact.setting)),
      );
    case 'disk-changed':
    case 'clock-changed':
      return isFollowedBy(
        context,
        at,
        (later) =>
          later.member === member &&
          later.fact.type === fact.type &&
          overrides(later.fact.setting, fact.setting),
      );
    case 'frozen':
    case 'killed':
    case 'crashed':
    case 'crash-point':
      return resumedSince(context, member, at);
    case 'action':
      if (fact.kind === 'links' || fact.kind === 'link-group') return healedSince(context, at);
      return (
        fact.kind === 'members' &&
        ['frozen', 'killed', 'lost-power'].includes(fact.change) &&
        fact.members.some((name) => resumedSince(context, name, at))
      );
    default:
      return false;
  }
}

/**
 * Returns whether an event's fault has ended. Also compares it with the simulator's state, because
 * the repair may no longer be in the trace.
 */
function hasEnded(context: ExplainContext, item: FeedItem): boolean {
  if (wasRepaired(context, item)) return true;
  const { fact, member, at } = item;
  const { links } = context.run.sim.core;
  const is = (name: string | undefined, holds: (slot: SimMember) => boolean): boolean =>
    simMembers(context).some((slot) => slot.name === name && holds(slot));
  const isThawed = ({ life }: SimMember): boolean => life !== 'frozen';
  switch (fact.type) {
    case 'partitioned':
      return (
        sidesKey(fact.sides) !==
        sidesKey(links.sides.map((side) => side.map((actor) => nameOf(context, actor))))
      );
    case 'healed':
      return links.sides.length > 0 || links.all().some(({ cut }) => cut);
    case 'link-changed':
      return linkDiffers(context, fact.from, fact.to, fact.setting);
    case 'frozen':
      return is(member, isThawed);
    case 'killed':
    case 'wiped':
    case 'crashed':
    case 'crash-point':
      return is(member, isRunning);
    case 'disk-changed':
      return is(member, (slot) => diskDiffers(slot, fact.setting));
    case 'clock-changed':
      return is(member, ({ clock }) => differs(fact.setting, { rate: clock.rate }));
    case 'action':
      if (fact.kind === 'link-group')
        return fact.from.some((from) =>
          fact.to.some((to) => from !== to && linkDiffers(context, from, to, fact.setting)),
        );
      if (fact.kind === 'links')
        return fact.ends.some((from) =>
          fact.ends.some((to) => from !== to && linkDiffers(context, from, to, fact.setting)),
        );
      return (
        fact.kind === 'members' &&
        ['frozen', 'killed', 'lost-power'].includes(fact.change) &&
        fact.members.some((name) => is(name, fact.change === 'frozen' ? isThawed : isRunning))
      );
    case 'request-waiting':
      if (fact.reason?.type === 'down' && is(fact.reason.member, isRunning)) return true;
      if (fact.reason?.type === 'frozen' && is(fact.reason.member, isThawed)) return true;
      return context.run.recentFacts.some(
        (later) =>
          at < later.at &&
          later.at <= context.now &&
          isRequestRecord(later.fact) &&
          later.fact.label === fact.label,
      );
    // These describe only their own moment.
    case 'message-lost':
    case 'ticks-lost':
    case 'crash-armed':
      return true;
    default:
      return false;
  }
}

/** Returns whether a fact about an earlier time states a fault that is still active. */
function continues(context: ExplainContext, fact: WhyFact, of: number): boolean {
  const { links, clients } = context.run.sim.core;
  const actorOf = (name: string): number | undefined =>
    [...simMembers(context), ...clients.values()].find((each) => each.name === name)?.actor;
  const isCut = (from: string, to: string): boolean => {
    const [source, target] = [actorOf(from), actorOf(to)];
    return (
      source !== undefined &&
      target !== undefined &&
      links.isCut(source, target) &&
      !healedSince(context, of)
    );
  };
  const areApart = (one: string, other: string): boolean => isCut(one, other) || isCut(other, one);
  const is = (name: string, life: string): boolean =>
    simMemberNamed(context, name)?.life === life && !resumedSince(context, name, of);
  switch (fact.type) {
    case 'silent':
      if (fact.reason === 'removed') return is(fact.member, 'dead');
      return fact.reason === 'cut' ? isCut(fact.member, fact.to) : is(fact.member, fact.reason);
    case 'no-ballot':
    case 'missing-ack':
      return fact.reason === 'cut'
        ? areApart(fact.voter, fact.type === 'no-ballot' ? fact.candidate : fact.leader)
        : is(fact.voter, fact.reason);
    case 'blocked':
      return isCut(fact.from, fact.to);
    case 'held-by-network':
      return areApart(fact.client, fact.member);
    case 'link-setting':
      return !linkDiffers(context, fact.from, fact.to, fact.setting) && !healedSince(context, of);
    case 'alive':
    case 'split':
    case 'minority-side':
      if (
        fact.type === 'alive'
          ? fact.down.some((name) => resumedSince(context, name, of))
          : healedSince(context, of)
      )
        return false;
      return whyNoLeader(
        context,
        fact.type === 'minority-side' ? simMemberNamed(context, fact.member) : undefined,
      ).some(
        (now) => now.fact.type === fact.type && JSON.stringify(now.fact) === JSON.stringify(fact),
      );
    default:
      return false;
  }
}

function isPast(context: ExplainContext, { fact, of }: WhyReason): boolean {
  if (fact.type === 'happened') return hasEnded(context, fact.item);
  if (fact.type !== 'disk-unusable')
    return of !== undefined && of < context.now && !continues(context, fact, of);
  // Its advice applies for as long as the problem lasts.
  const slot = simMemberNamed(context, fact.member);
  return slot === undefined || diskProblemOf(slot) !== fact.problem;
}

export const reasonWithTense = (context: ExplainContext, reason: WhyReason): WhyReason =>
  isPast(context, reason) ? { ...reason, isPast: true } : reason;

export const questionWithTense = (context: ExplainContext, question: WhyQuestion): WhyQuestion =>
  question.type === 'event' && hasEnded(context, question.item)
    ? { ...question, isPast: true }
    : question;
