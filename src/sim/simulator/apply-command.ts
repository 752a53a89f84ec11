/** Validates and applies simulator commands. */

import { assert } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import { encodeLossless } from '#base/bytes.ts';
import { signalGroup } from '#sim/clients/child-process.ts';
import { killProcess, startProcess, stepProcess } from '#sim/clients/process.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { planFault } from '#sim/faults/registry.ts';
import { refuseClient } from '#sim/faults/targets.ts';
import { planFile } from '#sim/files/file-command.ts';
import { planLaunch, planStart } from '#sim/faults/launch.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import { clientOfProcess, hasProcess, nowOf, type SimState } from '#sim/state/sim-state.ts';

/**
 * Returns the reason a command cannot be applied now, or undefined if it can. Has no side effects.
 */
export function checkCommand(core: SimState, command: SimCommand): string | undefined {
  const plan = planCommand(core, command);
  return plan.type === 'error' ? plan.message : undefined;
}

/** Applies a command that passed {@link checkCommand}. `cause` is its trace event. */
export function applyCommand(core: SimState, command: SimCommand, cause: EventId): void {
  const plan = planCommand(core, command);
  assert(plan.type === 'ok', () => `command ${command.type} was checked`);
  if (plan.type === 'ok') plan.value(cause);
}

function planCommand(core: SimState, command: SimCommand): Plan {
  switch (command.type) {
    case 'launch':
      return planLaunch(core, command.flags);
    case 'start-member':
      return planStart(core, command);
    case 'file':
      return planFile(core, command);
    case 'start':
    case 'stdin':
    case 'signal':
      return planProcess(core, command);
    default:
      return planFault(core, command);
  }
}

export const processExists = (name: string): string =>
  `there is a process ${JSON.stringify(name)} already`;

function planProcess(
  core: SimState,
  command: Extract<SimCommand, { readonly type: 'start' | 'stdin' | 'signal' }>,
): Plan {
  if (command.type === 'start') {
    const [program = ''] = command.argv;
    if (hasProcess(core, command.process)) return planError(processExists(command.process));
    if (!Object.hasOwn(core.programs, program)) return planError(`${program}: command not found`);
    const refusal = refuseClient(core, command.client);
    if (refusal !== undefined) return planError(refusal);
    return ok((cause) => startProcess(core, command, cause));
  }
  const owner = clientOfProcess(core, command.process);
  if (owner === undefined)
    return planError(`no process ${JSON.stringify(command.process)} is running`);
  if (command.type === 'signal') {
    return ok((cause) => {
      const event = owner.events.emit('process-signalled', nowOf(core), cause, {
        process: command.process,
        signal: command.signal,
      });
      if (command.signal === 'KILL') killProcess(core, owner, command.process, event);
      else signalGroup(core, owner, command.process, command.signal, event);
    });
  }
  return ok((cause) => {
    if (command.data !== '')
      stepProcess(
        core,
        owner,
        command.process,
        { type: 'stdin', data: encodeLossless(command.data) },
        cause,
      );
    if (command.end) stepProcess(core, owner, command.process, { type: 'stdin-end' }, cause);
  });
}
