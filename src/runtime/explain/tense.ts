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
 * Returns whether an event's fault has ended. Compares it with the simulator's state, because the
 * repair may no longer be in the trace.
 */
function hasEnded(context: ExplainContext, { fact, member, at }: FeedItem): boolean {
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
function continues(context: ExplainContext, fact: WhyFact): boolean {
  const { links, clients } = context.run.sim.core;
  const actorOf = (name: string): number | undefined =>
    [...simMembers(context), ...clients.values()].find((each) => each.name === name)?.actor;
  const isCut = (from: string, to: string): boolean => {
    const [source, target] = [actorOf(from), actorOf(to)];
    return source !== undefined && target !== undefined && links.isCut(source, target);
  };
  const areApart = (one: string, other: string): boolean => isCut(one, other) || isCut(other, one);
  const is = (name: string, life: string): boolean => simMemberNamed(context, name)?.life === life;
  switch (fact.type) {
    case 'silent':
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
      return !linkDiffers(context, fact.from, fact.to, fact.setting);
    case 'alive':
    case 'split':
    case 'minority-side':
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
    return of !== undefined && of < context.now && !continues(context, fact);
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
