/** Opens a position as a paused cluster, from the editor or from a link. */

import { parsePosition, positionQuery } from '#web/features/analysis/reachability/position-link.ts';
import { positionScenario, type Reachable } from '#web/features/analysis/reachability/position.ts';
import { rememberShortAddress } from '#web/shared/short-address.ts';
import type { Playground } from '#web/store/playground.ts';

/** Resolves to the reason if the position does not open. */
export async function openPosition(
  actions: Playground['actions'],
  answer: Reachable,
  notice?: string,
): Promise<string | undefined> {
  const scenario = positionScenario(answer);
  const atEnd = { bookmarks: [], isLinked: true };
  const failure = await actions.playFirst('position.play', [scenario], atEnd, notice);
  if (failure !== undefined) return failure;
  actions.showSquares();
  const { address } = await actions.sharedRun(false);
  if (address !== undefined) rememberShortAddress(address, positionQuery(answer.drawing));
  return undefined;
}

export async function openLinkedPosition({ actions }: Playground, value: string): Promise<void> {
  const sketch = parsePosition(value);
  if (sketch === undefined)
    return actions.setBadParameter({ name: 'position', value, problem: 'unknown' });
  const answer = await actions.checkSketchReachability(sketch);
  const isReachable = answer?.type === 'possible' && answer.replay.type === 'ok';
  if (isReachable && (await openPosition(actions, answer)) === undefined) return;
  // The editor explains why there is nothing to open.
  actions.navigate({ page: 'analyze', path: 'reachability' });
}
