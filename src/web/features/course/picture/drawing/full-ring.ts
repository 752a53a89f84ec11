import type { MemberView } from '#protocol/frame.ts';

/**
 * Returns the time (µs) that a full timer ring represents. It is the longest possible timeout, so
 * that a shorter timeout is a shorter arc. Members that were restarted with different settings can
 * have timeouts outside the run's range. Then the longest of their timeouts fills the ring.
 */
export function fullRingMicros(members: readonly MemberView[], electionMicros: number): number {
  const longest = Math.max(
    1,
    ...members.map(({ timer }) => (timer === undefined ? 0 : timer.firesAt - timer.startedAt)),
  );
  return longest < electionMicros / 2 ? longest : Math.max(longest, 2 * electionMicros);
}
