import type { ManualView } from '#protocol/manual-run.ts';

/** Returns a leader whose heartbeats would update a follower, if nothing else is on its way. */
export function idleLeader({ members, messages, links }: ManualView): string | undefined {
  if (messages.length > 0) return undefined;
  const running = members.filter(({ life }) => life === 'up');
  return running.find((leader) =>
    running.some(
      ({ name, term, commit, lastIndex }) =>
        leader.progress.some((peer) => peer.name === name) &&
        term <= leader.term &&
        (commit < leader.commit || lastIndex < leader.lastIndex) &&
        !links.some(({ from, to, cut }) => cut && from === leader.name && to === name),
    ),
  )?.name;
}
