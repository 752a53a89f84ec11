import type { Frame, MemberView } from '#protocol/frame.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { formatMemberFaults } from '#i18n/member-status.ts';

/** Lists a member's faults for the table, including those that the drawing shows on its links. */
export function tableFaults(member: MemberView, frame: Frame, messages: LocaleMessages): string {
  const { table } = messages.controls;
  const links = frame.links.filter(({ from, to }) => from === member.name || to === member.name);
  const faults = [
    summarizeCluster(frame).cutOff.includes(member.name) ? table.partitioned : '',
    links.length > 0 ? table.faultyLinks : '',
    formatMemberFaults(member, messages),
  ];
  return faults.filter((text) => text !== '').join(' · ') || table.none;
}
