/** Validates and applies simulator commands. */

import { changeDisk } from '#sim/faults/disks.ts';
import type { NodeRef, SimCommand } from '#terminal/sim-command.ts';
import { CRASH_POINT_NAMES, isCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { assert, unreachable } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import { bytesOfText } from '#base/bytes.ts';
import {
  armMember,
  forceTimeout,
  freezeClient,
  freezeMember,
  killMember,
  setTimers,
  thawClient,
  thawMember,
  wipeMember,
} from '#sim/faults/processes.ts';
import { healAll, healNetwork } from '#sim/faults/heal.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { changeClock } from '#sim/faults/clocks.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { signalGroup } from '#sim/clients/child-process.ts';
import { killClient, killProcess, startProcess, stepProcess } from '#sim/clients/process.ts';
import { planFile } from '#sim/files/file-command.ts';
import { decideMessage, faultMessage, flightOf } from '#sim/network/message-fault.ts';
import { resolveTargets, type Target } from '#sim/state/names.ts';
import { planLaunch, planStart, checkRestart, restartSimMember } from '#sim/simulator/launch.ts';
import { planLink, planPartition } from '#sim/network/cuts.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import {
  CLIENTS_MAX,
  getOrCreateClient,
  clientOfProcess,
  findClient,
  isRunning as isSlotRunning,
  nowOf,
  type SimState,
} from '#sim/state/sim-state.ts';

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
    case 'kill':
      return planKill(core, command);
    case 'crash': {
      const { nodes, reason } = command;
      return planMembers(
        core,
        nodes,
        'crash',
        (slot) => (slot.life === 'up' ? undefined : `${slot.name} is not running`),
        (slot, cause) => slot.inbox.push({ type: 'fail-assertion', reason, cause }),
      );
    }
    case 'restart':
      return planMembers(
        core,
        command.nodes,
        'restart',
        (slot) => checkRestart(slot, command.etcd),
        (slot, cause) => {
          if (slot.life === 'up' || slot.life === 'frozen') killMember(core, slot, false, cause);
          restartSimMember(core, slot, cause, command.etcd);
        },
      );
    case 'launch':
      return planLaunch(core, command.flags);
    case 'start-member':
      return planStart(core, command);
    case 'freeze':
      return planEach(
        core,
        command.nodes,
        'freeze',
        (t) => isRunning(t) && !isFrozen(t),
        'is not running, or frozen already',
        (target, cause) =>
          target.type === 'member'
            ? freezeMember(core, target.slot, cause)
            : freezeClient(core, target.client, cause),
      );
    case 'thaw':
      return planEach(core, command.nodes, 'thaw', isFrozen, 'is not frozen', (target, cause) =>
        target.type === 'member'
          ? thawMember(core, target.slot, cause)
          : thawClient(core, target.client, cause),
      );
    case 'wipe':
      return planMembers(
        core,
        command.nodes,
        'wipe',
        () => undefined,
        (slot, cause) => wipeMember(core, slot, cause),
      );
    case 'trim':
      return planMembers(
        core,
        command.nodes,
        'trim',
        (slot) => (slot.life === 'up' ? undefined : `${slot.name} is not running`),
        (slot, cause) => slot.inbox.push({ type: 'trim', cause }),
      );
    case 'timeout':
      return planMembers(
        core,
        command.nodes,
        'timeout',
        (slot) => (slot.life === 'up' ? undefined : `${slot.name} is not running`),
        (slot, cause) => forceTimeout(core, slot, command.stepDown === true, cause),
      );
    case 'clock':
      return planEach(
        core,
        command.nodes,
        'clock',
        () => true,
        '',
        (target, cause) => changeClock(core, ownerOf(target), command, cause),
      );
    case 'timers':
      return planTimers(core, command);
    case 'client':
      return planClient(core, command);
    case 'disk':
      return planMembers(
        core,
        command.nodes,
        'disk',
        () => undefined,
        (slot, cause) => changeDisk(core, slot, command.settings, cause),
      );
    case 'partition':
    case 'isolate':
      return planPartition(core, command);
    case 'heal':
      return ok((cause) =>
        command.all === true ? healAll(core, cause) : healNetwork(core, cause),
      );
    case 'link':
      return planLink(core, command);
    case 'decide':
      return flightOf(core, command.event) === undefined
        ? planError(`no message ${command.event} is on its way between members`)
        : ok(() => decideMessage(core, command));
    case 'message': {
      const flight = flightOf(core, command.event);
      return flight === undefined
        ? planError(`no message ${command.event} is on its way between members`)
        : ok((cause) => faultMessage(core, command, cause));
    }
    case 'file':
      return planFile(core, command);
    case 'start':
    case 'stdin':
    case 'signal':
      return planProcess(core, command);
    default:
      return unreachable(command, 'world command');
  }
}

const isRunning = (t: Target): boolean => t.type === 'client' || isSlotRunning(t.slot);
const isFrozen = (t: Target): boolean =>
  t.type === 'client' ? t.client.frozen : t.slot.life === 'frozen';
const targetName = (t: Target): string => (t.type === 'client' ? t.client.name : t.slot.name);

/**
 * Plans an action for each target. Roles such as `all` skip ineligible targets, but an explicitly
 * named target must be eligible.
 */
function planEach(
  core: SimState,
  refs: readonly NodeRef[],
  what: string,
  fits: (target: Target) => boolean,
  why: string,
  act: (target: Target, cause: EventId) => void,
): Plan {
  const resolved = resolveTargets(core, refs);
  if (resolved.type === 'error') return resolved;
  const wrong = resolved.targets.find((t) => t.explicit && !fits(t.target));
  if (wrong !== undefined) return planError(`${targetName(wrong.target)} ${why}`);
  const targets = resolved.targets.filter((t) => fits(t.target)).map((t) => t.target);
  if (targets.length === 0) return planError(`nothing to ${what}: no member fits`);
  return ok((cause) => {
    for (const target of targets) act(target, cause);
  });
}

const ownerOf = (t: Target): SimMember | ClientActor => (t.type === 'client' ? t.client : t.slot);

/** Plans a kill, either immediately or at a named crash point. */
function planKill(core: SimState, command: Extract<SimCommand, { readonly type: 'kill' }>): Plan {
  const { nodes, powerLoss, at, term } = command;
  if (at === undefined)
    return planEach(core, nodes, 'kill', isRunning, 'is not running', (target, cause) => {
      if (target.type === 'client') killClient(core, target.client, cause);
      else if (term === true) target.slot.inbox.push({ type: 'terminate', cause });
      else killMember(core, target.slot, powerLoss, cause);
    });
  if (!isCrashPoint(at))
    return planError(
      `no crash point ${JSON.stringify(at)}: there are ${CRASH_POINT_NAMES.join(', ')}`,
    );
  return planMembers(
    core,
    nodes,
    'kill',
    (slot) => (slot.life === 'up' ? undefined : `${slot.name} is not running`),
    (slot, cause) => armMember(core, slot, at, powerLoss, cause),
  );
}

/** Plans a change to election timers. A leader has no election timer. */
function planTimers(
  core: SimState,
  { nodes, mode }: Extract<SimCommand, { readonly type: 'timers' }>,
): Plan {
  const resolved = resolveTargets(core, nodes);
  if (resolved.type === 'error') return resolved;
  const slots: SimMember[] = [];
  for (const { target, explicit } of resolved.targets) {
    if (target.type === 'client')
      return planError(`${target.client.name} is a client: it has no election timer`);
    if (target.slot.life === 'up' && target.slot.status?.role !== 'leader') slots.push(target.slot);
    else if (explicit)
      return planError(
        `${target.slot.name} has no election timer: it ${target.slot.life === 'up' ? 'leads' : 'is not running'}`,
      );
  }
  if (slots.length === 0) return planError('nothing to time: no member has an election timer');
  return ok((cause) => setTimers(core, slots, mode, cause));
}

function planClient(
  core: SimState,
  { client: name, retry }: Extract<SimCommand, { readonly type: 'client' }>,
): Plan {
  const refusal = refuseClient(core, name);
  if (refusal !== undefined) return planError(refusal);
  return ok((cause) => {
    const client = getOrCreateClient(core, name);
    client.retry = retry;
    core.events.emit('client-changed', nowOf(core), cause, {
      client: client.actor,
      setting: formatFaultSettings({ retry }),
    });
  });
}

/** Returns the reason a client cannot have this name, if any. */
function refuseClient(core: SimState, name: string): string | undefined {
  if (core.slots.some((s) => s.name === name)) return `${name} is a member, not a client`;
  return findClient(core, name) === undefined && core.clients.size >= CLIENTS_MAX
    ? `there are ${CLIENTS_MAX} clients already`
    : undefined;
}

type MemberTarget = Extract<Target, { readonly type: 'member' }>;

function planMembers(
  core: SimState,
  refs: readonly NodeRef[],
  what: string,
  refuse: (slot: MemberTarget['slot']) => string | undefined,
  act: (slot: MemberTarget['slot'], cause: EventId) => void,
): Plan {
  const resolved = resolveTargets(core, refs);
  if (resolved.type === 'error') return resolved;
  const slots: MemberTarget['slot'][] = [];
  for (const { target, explicit } of resolved.targets) {
    if (target.type === 'client')
      return planError(`${target.client.name} is a client: play ${what} takes members`);
    const refusal = refuse(target.slot);
    if (refusal === undefined) slots.push(target.slot);
    else if (explicit) return planError(refusal);
  }
  if (slots.length === 0) return planError(`nothing to ${what}: no member fits`);
  return ok((cause) => {
    for (const slot of slots) act(slot, cause);
  });
}

function planProcess(
  core: SimState,
  command: Extract<SimCommand, { readonly type: 'start' | 'stdin' | 'signal' }>,
): Plan {
  const owner = clientOfProcess(core, command.process);
  if (command.type === 'start') {
    const [program = ''] = command.argv;
    if (owner !== undefined || core.exits.has(command.process))
      return planError(`there is a process ${JSON.stringify(command.process)} already`);
    if (!Object.hasOwn(core.programs, program)) return planError(`${program}: command not found`);
    const refusal = refuseClient(core, command.client);
    if (refusal !== undefined) return planError(refusal);
    return ok((cause) => startProcess(core, command, cause));
  }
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
        { type: 'stdin', data: bytesOfText(command.data) },
        cause,
      );
    if (command.end) stepProcess(core, owner, command.process, { type: 'stdin-end' }, cause);
  });
}
