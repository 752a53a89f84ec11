/** Lists the members and clients that a command names as its targets. */

import type { NodeRef } from '#terminal/sim-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { refsOfLinkEnd } from '#sim/faults/network-faults.ts';

export function refsOf(command: SimCommand): readonly NodeRef[] {
  if (command.type === 'partition') return command.sides.flat();
  if (command.type === 'link') return [command.from, command.to].flatMap(refsOfLinkEnd);
  if ('nodes' in command) return command.nodes ?? [];
  return 'node' in command ? [command.node] : [];
}
