/** Validates and applies simulator commands. */

import { assertDefined } from '#base/assert.ts';
import type { Serializable } from '#base/serializable.ts';
import type { ProgramStep } from '#terminal/program.ts';
import { encodeLossless } from '#base/bytes.ts';
import { signalGroup } from '#sim/clients/child-process.ts';
import {
  applyProgramStep,
  killProcess,
  releaseHeldProcesses,
  startProcess,
  stepProcess,
} from '#sim/clients/process.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { refsOf } from '#sim/commands/command-refs.ts';
import { joinGroup, planWithTemplates } from '#sim/faults/group-faults.ts';
import { planFault } from '#sim/faults/registry.ts';
import { refuseClient } from '#sim/faults/targets.ts';
import { planFile } from '#sim/files/file-command.ts';
import { planLaunch, planStart } from '#sim/faults/launch.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import { clientOfProcess, hasProcess, nowOf, type SimState } from '#sim/state/sim-state.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/**
 * Returns the reason a command cannot be applied now, or undefined if it can. Has no side effects.
 */
export function checkCommand(core: SimState, command: SimCommand): string | undefined {
  const plan = planCommand(core, command);
  return plan.type === 'error' ? plan.message : undefined;
}

/**
 * Returns the step that a program takes on the data of a `stdin` command, or undefined to have the
 * program read the data. It is not recorded, so both must have the same result.
 */
export type StdinShortcut = (state: Serializable) => ProgramStep | undefined;

/** Returns a function that applies a command, or the reason that it cannot be applied now. */
export function planCommand(core: SimState, command: SimCommand, shortcut?: StdinShortcut): Plan {
  const plan = planByType(core, command, shortcut);
  if (plan.type !== 'ok' || core.held.size === 0) return plan;
  return ok((cause) => {
    plan.value(cause);
    releaseHeldProcesses(core);
  });
}

function planByType(core: SimState, command: SimCommand, shortcut?: StdinShortcut): Plan {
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
      return planProcess(core, command, shortcut);
    // These leave nothing for later connections to inherit.
    case 'kill':
    case 'thaw':
      return planFault(core, command);
    default:
      return planWithTemplates(core, refsOf(command), (state) => planFault(state, command));
  }
}

export const processExists = (name: string): string =>
  `there is a process ${JSON.stringify(name)} already`;

function planProcess(
  core: SimState,
  command: Extract<SimCommand, { readonly type: 'start' | 'stdin' | 'signal' }>,
  shortcut: StdinShortcut | undefined,
): Plan {
  if (command.type === 'start') {
    const [program = ''] = command.argv;
    if (hasProcess(core, command.process)) return planError(processExists(command.process));
    if (!Object.hasOwn(core.programs, program)) return planError(`${program}: command not found`);
    const refusal = refuseClient(core, command.client);
    if (refusal !== undefined) return planError(refusal);
    return ok((cause) => {
      if (program === EXTERNAL_PROGRAM) joinGroup(core, command.client, cause);
      startProcess(core, command, cause);
    });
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
      else if (command.alone === true)
        stepProcess(
          core,
          owner,
          command.process,
          { type: 'signal', signal: command.signal },
          event,
        );
      else signalGroup(core, owner, command.process, command.signal, event);
    });
  }
  return ok((cause) => {
    const process = assertDefined(owner.processes.get(command.process), 'a running process');
    const step = shortcut?.(process.state);
    if (step !== undefined) applyProgramStep(core, owner, process, step, cause);
    else if (command.data !== '')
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
