/** Client processes: starts programs, delivers their events and performs their effects. */

import { bodyAsRead } from '#etcd/server/http/read-request.ts';
import type { ProgramEffect, ProgramEvent, ProgramStep } from '#terminal/program.ts';
import type { SystemCommand } from '#terminal/sim-command.ts';
import { assertDefined, unreachable } from '#base/assert.ts';
import { millis, type EventId } from '#base/brand.ts';
import { encodeLossless, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { PendingMap } from '#base/pending-map.ts';
import { encodePlain } from '#base/serializable.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { sendToChild, spawnChild } from '#sim/clients/child-requests.ts';
import { connectionsOf, schedulePing } from '#sim/clients/connections.ts';
import { argvAfterElection, waitsForLeader } from '#sim/clients/leader-wait.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { CallItem } from '#sim/state/event-queue.ts';
import {
  callFrom,
  processFrom,
  type ClientCall,
  type ClientActor,
  type Parent,
  type Process,
} from '#sim/state/client.ts';
import { performFileEffect } from '#sim/files/process-files.ts';
import { toGrid } from '#sim/state/links.ts';
import { memberTime } from '#sim/state/sim-member.ts';
import { canRetryCall } from '#sim/network/retry-policy.ts';
import { plaintextPortFailure, anyMemberUsesTls } from '#sim/network/secure.ts';
import { sendCallItem } from '#sim/network/sending.ts';
import {
  clientOf,
  getOrCreateClient,
  nowOf,
  rememberExit,
  routeTo,
  type SimState,
} from '#sim/state/sim-state.ts';
import { legacyHelpBytes } from '#terminal/help/legacy-help.ts';
import { atLevel, hasCorrection } from '#base/compatibility-level.ts';
import { releaseOf } from '#base/etcd-version.ts';

/** Delay before a port with no listener refuses a connection. */
const REFUSE_MICROS = millis(1);
/** Exit code of a process killed by SIGKILL. */
const KILLED = 137;
/** Exit codes of a process that gets a signal before its program has started. */
const SIGNALED = { INT: 130, TERM: 143 };

/** Starts a program. Its name was validated when the command was submitted. */
export function startProcess(
  core: SimState,
  command: Extract<SystemCommand, { readonly type: 'start' }>,
  cause: EventId,
): void {
  const client = getOrCreateClient(core, command.client);
  const stdin = command.stdin === undefined ? undefined : encodeLossless(command.stdin);
  launchProcess(core, client, { ...command, stdin }, undefined, cause);
  releaseHeldProcesses(core);
  settleProcesses(core, client);
}

/** Process launch options. Without `stdin`, standard input stays open. */
type LaunchOptions = Omit<
  Extract<SystemCommand, { readonly type: 'start' }>,
  'type' | 'client' | 'stdin'
> & {
  readonly stdin: Bytes | undefined;
};

/**
 * Launches a process. Its effects on the client's other processes are deferred until {@link
 * settleProcesses}.
 */
export function launchProcess(
  core: SimState,
  client: ClientActor,
  command: LaunchOptions,
  parent: Parent | undefined,
  cause: EventId,
): void {
  const event = client.events.emit('process-started', nowOf(core), cause, {
    process: command.process,
    argv: encodePlain(command.argv),
  });
  const { argv, env, columns } = command;
  const process = processFrom({
    name: command.process,
    argv,
    env,
    parent,
    children: new Map(),
    spawned: 0,
    state: undefined,
    timers: new Map(),
    nextGeneration: 1,
    doubt: false,
    calls: new PendingMap(),
  });
  client.processes.set(process.name, process);
  core.owners.delete(process.name);
  core.listener.started?.(process);
  if (waitsForLeader(process))
    core.held.set(process.name, { client: client.actor, columns, cause: event, input: [] });
  else startProgram(core, client, process, command, event);
  if (command.stdin === undefined) return;
  if (command.stdin.length > 0)
    stepNow(core, client, process.name, { type: 'stdin', data: command.stdin }, event);
  stepNow(core, client, process.name, { type: 'stdin-end' }, event);
}

function startProgram(
  core: SimState,
  client: ClientActor,
  process: Process,
  { argv, env, columns }: Pick<LaunchOptions, 'argv' | 'env' | 'columns'>,
  cause: EventId,
): void {
  const program = assertDefined(core.programs[argv[0] ?? ''], () => `program ${argv[0] ?? ''}`);
  const epochMillis = core.options.epochMillis + Math.floor(client.clock.offset / 1000);
  applyProgramStep(
    core,
    client,
    process,
    program.start(
      {
        argv,
        env,
        now: memberTime(client, core.now),
        epochMillis,
        columns,
        profile: newestRelease(core),
        ...(anyMemberUsesTls(core) ? { hasTls: true } : {}),
        ...(core.options.clientRetries === true && { clientRetries: true }),
        ...atLevel(core.options.compatibilityLevel),
      },
      connectionsOf(core, client, process),
    ),
    cause,
  );
}

/**
 * Starts the programs whose wait for a leader is over. It runs with each command and delivery,
 * because polling with a timer would add steps to the election.
 */
export function releaseHeldProcesses(core: SimState): void {
  if (core.held.size === 0) return;
  for (const [name, { client: actor, columns, cause, input }] of core.held) {
    const client = clientOf(core, actor);
    const process = assertDefined(client.processes.get(name), 'a held process');
    const argv = client.frozen ? undefined : argvAfterElection(core, process);
    if (argv === undefined) continue;
    core.held.delete(name);
    startProgram(core, client, process, { argv, env: process.env, columns }, cause);
    for (const event of input) stepNow(core, client, name, event, cause);
    settleProcesses(core, client);
  }
}

/** Delivers an event to a process. Does nothing if it has exited. */
export function stepProcess(
  core: SimState,
  client: ClientActor,
  name: string,
  event: ProgramEvent,
  cause: EventId,
): void {
  stepNow(core, client, name, event, cause);
  settleProcesses(core, client);
}

/**
 * Drains the events that a client's processes sent each other in this step. This terminates because
 * spawning a process takes time.
 */
export function settleProcesses(core: SimState, client: ClientActor): void {
  for (let next = client.between.shift(); next !== undefined; next = client.between.shift())
    stepNow(core, client, next.process, next.event, next.cause);
}

function stepNow(
  core: SimState,
  client: ClientActor,
  name: string,
  event: ProgramEvent,
  cause: EventId,
): void {
  const process = client.processes.get(name);
  if (process === undefined) return;
  const held = core.held.get(name);
  if (held !== undefined) {
    if (event.type === 'signal') endProcess(core, client, process, SIGNALED[event.signal], cause);
    else core.held.set(name, { ...held, input: [...held.input, event] });
    return;
  }
  const program = assertDefined(
    core.programs[process.argv[0] ?? ''],
    () => `program ${process.argv[0] ?? ''}`,
  );
  applyProgramStep(
    core,
    client,
    process,
    program.step(
      process.state,
      event,
      memberTime(client, core.now),
      connectionsOf(core, client, process),
    ),
    cause,
  );
}

/** Kills all of a client's processes. */
export function killClient(core: SimState, client: ClientActor, cause: EventId): void {
  for (const process of Array.from(client.processes.values()))
    if (client.processes.has(process.name)) endProcess(core, client, process, KILLED, cause);
  client.backlog = [];
  client.between.length = 0;
}

export function applyProgramStep(
  core: SimState,
  client: ClientActor,
  process: Process,
  step: ProgramStep,
  cause: EventId,
): void {
  process.state = step.state;
  for (const effect of step.effects) {
    if (!client.processes.has(process.name)) return;
    perform(core, client, process, effect, cause);
  }
}

type OutputEffect = Extract<ProgramEffect, { readonly type: 'stdout' | 'stderr' }>;

/** Returns output as the trace and other processes receive it, which no rewording may change. */
const recordedOutput = ({ data, isHelp }: OutputEffect): Bytes =>
  isHelp === true ? legacyHelpBytes(data) : data;

function perform(
  core: SimState,
  client: ClientActor,
  process: Process,
  effect: ProgramEffect,
  cause: EventId,
): void {
  const at = nowOf(core);
  switch (effect.type) {
    case 'stdout':
    case 'stderr': {
      const { parent } = process;
      if (parent !== undefined) {
        forwardOutputToParent(core, client, parent, effect, cause);
        return;
      }
      client.events.emit('process-output', at, cause, {
        process: process.name,
        stderr: effect.type === 'stderr',
        data: recordedOutput(effect),
      });
      core.listener.output?.(process.name, effect.type === 'stderr', effect.data);
      return;
    }
    case 'open':
    case 'open-http':
      openCall(core, client, process, effect, cause);
      return;
    case 'take':
      acknowledgeRead(core, client, process, effect, cause);
      return;
    case 'send':
    case 'half-close':
    case 'cancel':
      onCall(core, client, process, effect, cause);
      return;
    case 'timer': {
      const generation = process.nextGeneration++;
      process.timers.set(effect.timer, generation);
      const due = toGrid(core.now + Math.max(1, effect.afterMicros / client.clock.rate));
      core.agenda.add(due, {
        type: 'timer',
        client: client.actor,
        process: process.name,
        timer: effect.timer,
        generation,
        cause,
      });
      return;
    }
    case 'cancel-timer':
      process.timers.delete(effect.timer);
      return;
    case 'file':
      performFileEffect(core, client, process, effect, cause);
      return;
    case 'spawn':
      spawnChild(core, client, process, effect, cause);
      return;
    case 'child-input':
    case 'child-signal': {
      const killed = client.processes.get(sendToChild(client, process, effect, cause) ?? '');
      if (killed !== undefined) endProcess(core, client, killed, KILLED, cause);
      return;
    }
    case 'exit':
      endProcess(core, client, process, effect.code, cause);
      return;
    default:
      unreachable(effect, 'program effect');
  }
}

type OpenEffect = Extract<ProgramEffect, { readonly type: 'open' | 'open-http' }>;

function openCall(
  core: SimState,
  client: ClientActor,
  process: Process,
  effect: OpenEffect,
  cause: EventId,
): void {
  const number = client.nextCall++;
  const id = { client: client.actor, call: number };
  const event = client.events.emit('call-opened', nowOf(core), cause, {
    process: process.name,
    call: number,
    endpoint: effect.endpoint,
    method: effect.method,
    body: effect.body,
  });
  const member = routeTo(core, effect.endpoint);
  const call = callFrom({
    call: number,
    process: process.name,
    programCall: effect.call,
    member,
    endpoint: effect.endpoint,
    method: effect.method,
    state: 'opening',
    incarnation: 0,
    taken: 0,
    paced: effect.paced,
    connection: effect.connection,
    again:
      effect.type === 'open' && canRetryCall(client, effect.method)
        ? openingOf(core, id, effect)
        : undefined,
    repeats: 0,
    keepalive:
      effect.type === 'open' && effect.keepalive !== undefined
        ? { ...effect.keepalive, heardAt: core.now }
        : undefined,
  });
  client.calls.set(number, call);
  schedulePing(core, client, call, event);
  const { method, body } = effect;
  const item = effect.type === 'open' ? openingOf(core, id, effect) : httpItemOf(id, effect);
  const opened = { type: 'open', process: process.name, member, method, body } as const;
  core.listener.call?.(
    client,
    number,
    item.type === 'http' ? { ...opened, target: item.target, body: bodyAsRead(item) } : opened,
    nowOf(core),
  );
  process.calls.set(effect.call, number);
  if (member === 0) {
    core.agenda.add(toGrid(core.now + REFUSE_MICROS), {
      type: 'call-failed',
      client: client.actor,
      call: number,
      reason: 'refused',
      cause: event,
      ...plaintextPortFailure(core, effect),
    });
    return;
  }
  sendCallItem(core, client.actor, member, item, event);
}

function httpItemOf(
  id: CallId,
  {
    method,
    target,
    headers,
    body,
    rawVersion,
  }: Extract<OpenEffect, { readonly type: 'open-http' }>,
): CallItem {
  const item = { type: 'http', id, method, target, headers, body } as const;
  return rawVersion === undefined ? item : { ...item, rawVersion };
}

/** Builds the first segment of a call. */
function openingOf(
  core: SimState,
  id: CallId,
  effect: Extract<OpenEffect, { readonly type: 'open' }>,
): CallItem {
  const { method, body, token, requireLeader } = effect;
  const apiVersion = effect.apiVersion ?? releaseOf(newestRelease(core)).api;
  // A member that holds the call saves it, and older checkpoints have no version.
  const item = hasCorrection(core.options, 'clientApiVersion')
    ? ({ type: 'call', id, method, body, token, apiVersion } as const)
    : ({ type: 'call', id, method, body, token } as const);
  return requireLeader === true ? { ...item, requireLeader } : item;
}

/**
 * Flow control: reports the bytes that a program consumed from a paced call, so that the member can
 * send that many more.
 */
function acknowledgeRead(
  core: SimState,
  client: ClientActor,
  process: Process,
  effect: Extract<ProgramEffect, { readonly type: 'take' }>,
  cause: EventId,
): void {
  const number = process.calls.get(effect.call);
  const call = number === undefined ? undefined : client.calls.get(number);
  if (call === undefined || call.member === 0) return;
  const id = { client: client.actor, call: call.call };
  sendCallItem(
    core,
    client.actor,
    call.member,
    { type: 'call-read', id, bytes: effect.bytes },
    cause,
  );
}

type CallEffect = Extract<ProgramEffect, { readonly type: 'send' | 'half-close' | 'cancel' }>;

function onCall(
  core: SimState,
  client: ClientActor,
  process: Process,
  effect: CallEffect,
  cause: EventId,
): void {
  const number = process.calls.get(effect.call);
  const call = number === undefined ? undefined : client.calls.get(number);
  if (call === undefined) return; // The call ended before the program was notified.
  if (effect.type === 'cancel') {
    process.doubt = true;
    cancelCall(core, client, call, cause);
    process.calls.delete(effect.call);
    return;
  }
  const body = effect.type === 'send' ? effect.body : EMPTY_BYTES;
  if (effect.type === 'send')
    core.listener.call?.(client, call.call, { type: 'send', body }, nowOf(core));
  const sent = client.events.emit('call-sent', nowOf(core), cause, {
    process: process.name,
    call: call.call,
    bytes: body.length,
  });
  if (call.member === 0) return;
  const id = { client: client.actor, call: call.call };
  sendCallItem(
    core,
    client.actor,
    call.member,
    effect.type === 'send' ? { type: 'call-message', id, body } : { type: 'call-half-close', id },
    sent,
  );
}

function cancelCall(core: SimState, client: ClientActor, call: ClientCall, cause: EventId): void {
  core.listener.call?.(client, call.call, { type: 'cancel' }, nowOf(core));
  const sent = client.events.emit('call-cancelled', nowOf(core), cause, {
    process: call.process,
    call: call.call,
  });
  client.calls.delete(call.call);
  if (call.member !== 0)
    sendCallItem(
      core,
      client.actor,
      call.member,
      { type: 'call-cancel', id: { client: client.actor, call: call.call } },
      sent,
    );
}

/**
 * Routes a child's output. It is either printed as the parent's own or delivered to the parent as
 * an event.
 */
function forwardOutputToParent(
  core: SimState,
  client: ClientActor,
  parent: Parent,
  effect: OutputEffect,
  cause: EventId,
): void {
  const above = client.processes.get(parent.process);
  if (above === undefined) return;
  if (parent.output === 'inherit') return perform(core, client, above, effect, cause);
  const event = {
    type: 'output',
    stderr: effect.type === 'stderr',
    data: recordedOutput(effect),
  } as const;
  client.between.push({
    process: above.name,
    event: { type: 'child', child: parent.child, event },
    cause,
  });
}

/** Kills a process. */
export function killProcess(
  core: SimState,
  client: ClientActor,
  name: string,
  cause: EventId,
): void {
  const process = client.processes.get(name);
  if (process !== undefined) endProcess(core, client, process, KILLED, cause);
  settleProcesses(core, client);
}

function endProcess(
  core: SimState,
  client: ClientActor,
  process: Process,
  code: number,
  cause: EventId,
): void {
  for (const number of process.calls.values()) {
    const call = client.calls.get(number);
    if (call !== undefined) process.doubt = true;
    if (call !== undefined) cancelCall(core, client, call, cause);
  }
  client.processes.delete(process.name);
  core.held.delete(process.name);
  core.owners.delete(process.name);
  for (const child of process.children.values()) {
    const running = client.processes.get(child.name);
    if (running !== undefined) endProcess(core, client, running, KILLED, cause);
  }
  const above =
    process.parent === undefined ? undefined : client.processes.get(process.parent.process);
  if (above !== undefined && process.parent !== undefined) {
    above.children.delete(process.parent.child);
    above.doubt ||= process.doubt;
    client.between.push({
      process: above.name,
      event: { type: 'child', child: process.parent.child, event: { type: 'exit', code } },
      cause,
    });
  }
  client.events.emit('process-exited', nowOf(core), cause, { process: process.name, code });
  rememberExit(core, process.name, { code, doubt: process.doubt });
  core.listener.exited?.(process.name, code);
}
