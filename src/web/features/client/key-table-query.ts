/** Decides which keys the table shows, and when it must be read again. */

import type { KeyCopiesQuery } from '#protocol/data/key-copies.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns undefined until a member has data, so that startup loads no query code. */
export function keyCopiesQuery(state: PlaygroundState): KeyCopiesQuery | undefined {
  const { frame, endpoint, requestDraft } = state;
  const written = frame?.members.find(({ revision }) => revision > 1);
  if (frame === undefined || written === undefined) return undefined;
  const leader = frame.headline.type === 'leader' ? frame.headline.leader : undefined;
  return { member: endpoint ?? leader ?? written.name, key: requestDraft.key };
}

/** Returns a string that changes whenever the table may have changed. */
export function keyCopiesVersion(state: PlaygroundState): string {
  const { frame, branches } = state;
  return JSON.stringify([
    keyCopiesQuery(state),
    frame?.run.generation,
    currentBranch(branches),
    frame?.members.map((each) => [
      each.life,
      each.incarnation,
      each.revision,
      each.compactRevision,
    ]),
  ]);
}
