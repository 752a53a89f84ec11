import type { SystemCommand } from '#terminal/sim-command.ts';
import type { FaultCommand } from '#sim/faults/registry.ts';

/**
 * A command that can be applied to a run. Shell input, forms and clicks produce commands, and a run
 * records them instead of shell lines. Each has a virtual time and is applied in order, before the
 * events of the next step.
 */
export type SimCommand = FaultCommand | SystemCommand;
