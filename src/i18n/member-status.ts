import { isDown } from '#base/process-status.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { LatencyView, MemberView } from '#protocol/frame.ts';
import type { LifeRecord } from '#protocol/space-time.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';

/** Returns a short status for a member, shown on its card and read by screen readers. */
export function memberStatus(member: MemberView, messages: LocaleMessages): string {
  if (member.life === 'dead' && member.incarnation === 0) return messages.stage.notStarted;
  if (isDown(member) && member.ended === 'removed') return messages.stage.removed;
  if (member.life !== 'up') return messages.lives[member.life];
  if (member.isStarting === true) return messages.stage.loading;
  if (member.role === 'leader' && member.leadsWithoutQuorum) return messages.stage.withoutQuorum;
  return member.learner ? messages.stage.learner : messages.roles[member.role];
}

/** Returns the word beside a member's name. {@link memberWarnings} reports a missing quorum. */
export const memberRole = (member: MemberView, messages: LocaleMessages): string =>
  memberStatus({ ...member, leadsWithoutQuorum: false }, messages);

/** Returns the word for a mark on the timeline. */
export const markName = (
  { kind, isRemoved }: Extract<TimelineItem, { readonly type: 'mark' }>,
  { stage, transport }: LocaleMessages,
): string => (isRemoved ? stage.removed : transport.marks[kind]);

/** Returns the word for a change of a member's process status. */
export const lifeName = ({ life, isRemoved }: LifeRecord, messages: LocaleMessages): string =>
  isRemoved ? messages.stage.removed : messages.lives[life];

const latencyText = ({ minMicros, maxMicros }: LatencyView): string =>
  minMicros === maxMicros
    ? formatShortDuration(minMicros)
    : `${formatShortDuration(minMicros)}–${formatShortDuration(maxMicros)}`;

/** Formats a member's active faults, such as `disk 20 ms · clock ×2`. Empty if there are none. */
export function formatMemberFaults({ inForce }: MemberView, messages: LocaleMessages): string {
  if (inForce === undefined) return '';
  const { faultOf } = messages.stage;
  const { walLatency, backendLatency, full, failFsync, tear, corrupt, armed, clock } = inForce;
  return [
    ...(walLatency === undefined ? [] : [`${faultOf.disk} ${latencyText(walLatency)}`]),
    ...(backendLatency === undefined ? [] : [`${faultOf.database} ${latencyText(backendLatency)}`]),
    ...(full ? [faultOf.full] : []),
    ...(failFsync ? [faultOf.fsync] : []),
    ...(tear === undefined ? [] : [faultOf.tear]),
    ...(corrupt ? [faultOf.corrupt] : []),
    ...(clock === undefined
      ? []
      : [
          clock.rate === 1
            ? `${faultOf.clock} ${formatShortDuration(clock.offsetMicros)}`
            : `${faultOf.clock} ×${clock.rate}`,
        ]),
    ...(armed === undefined ? [] : [faultOf.armed(armed.point)]),
  ].join(' · ');
}

/** Returns a member's missing quorum and its faults. Empty if all is well. */
export function memberWarnings(member: MemberView, messages: LocaleMessages): string {
  const quorum = member.leadsWithoutQuorum ? messages.stage.noQuorum : '';
  return [quorum, formatMemberFaults(member, messages)].filter((part) => part !== '').join(' · ');
}

/** Describes a member in one phrase. */
export function memberLabel(member: MemberView, messages: LocaleMessages): string {
  const faults = formatMemberFaults(member, messages);
  const rest = faults === '' ? '' : `, ${faults}`;
  if (isDown(member))
    return messages.stage.down(member.name, memberStatus(member, messages)) + rest;
  const role = memberStatus({ ...member, life: 'up' }, messages);
  return messages.stage.member(member.name, role, member.term, messages.lives[member.life]) + rest;
}
