/** Chooses the endpoint of the Data tab. */

import { isRunning } from '#base/process-status.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { selectedMember } from '#protocol/selection.ts';
import { failoverOrder } from '#web/store/requests/request-target.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/**
 * Returns the member that the views query and send commands to, or undefined before the first
 * frame.
 */
export function dataMemberOf({ frame, data, selected }: PlaygroundState): MemberView | undefined {
  const find = (name: string | undefined): MemberView | undefined =>
    frame?.members.find((member) => member.name === name);
  const leader = frame?.headline.type === 'leader' ? frame.headline.leader : undefined;
  const preferred = [find(selectedMember(selected)), find(leader)];
  // Skip members that cannot respond, unless the user chose one explicitly for the data views.
  return (
    find(data.member) ??
    preferred.find((member) => member?.life === 'up') ??
    (frame && fallbackMember(frame))
  );
}

/** Returns the member that is most likely to respond. A frozen one at least has a store to show. */
function fallbackMember(frame: Frame): MemberView | undefined {
  const members = [...failoverOrder(frame), ...frame.members];
  return members.find(({ life }) => life === 'up') ?? members.find(isRunning) ?? frame.members[0];
}
