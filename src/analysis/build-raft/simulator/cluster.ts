/**
 * Members that run a student's code, and their clients. The cluster performs actions and checks
 * the rules. It has no notion of time passing: a `Simulation` or a replay chooses the actions.
 */

import { handlerProblem } from '#analysis/build-raft/rules/handler-problem.ts';
import { Monitor } from '#analysis/build-raft/rules/monitor.ts';
import type { Action, Choice } from '#analysis/build-raft/simulator/action.ts';
import { Disk } from '#analysis/build-raft/simulator/disk.ts';
import { withFullLog } from '#analysis/build-raft/simulator/full-log.ts';
import {
  callOf,
  crashMember,
  newMember,
  recordCall,
  type Member,
} from '#analysis/build-raft/simulator/member.ts';
import { assertDefined } from '#base/assert.ts';
import type {
  ClientRequest,
  HandlerEvent,
  Program,
  RaftMessage,
} from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent, Step } from '#protocol/build-raft/run.ts';
import { RULE_STEPS, type Violation } from '#protocol/build-raft/verdict.ts';

export interface ClusterOptions {
  readonly step: Step;
  readonly size: number;
  /** The most applied entries that a log may keep. By default, there is no limit. */
  readonly maxLog?: number | undefined;
  /** Whether only `persist` and `persistLater` save the state. */
  readonly manualDisk?: boolean;
  /** Whether to record the line of code behind each effect. */
  readonly isTraced?: boolean;
}

interface SentMessage {
  readonly sender: HandlerRan;
  readonly message: RaftMessage;
}

export class Cluster {
  readonly program: Program;
  readonly options: ClusterOptions;
  readonly step: Step;
  readonly maxLog: number | undefined;
  readonly manualDisk: boolean;
  readonly ids: readonly string[];
  readonly members: readonly Member[];
  /** The actions performed. `events[i]` is the result of `actions[i]`. */
  readonly actions: Action[] = [];
  readonly events: RunEvent[] = [];
  violation: Violation | undefined;
  /** Set by a violation, or when the run ends without a verdict. No action is possible after it. */
  hasEnded = false;

  readonly #byId = new Map<number, RunEvent>();
  /** Each client's latest request, and whether it still waits for the reply. */
  readonly #clients = new Map<string, { readonly request: ClientRequest; isWaiting: boolean }>();
  readonly #disks = new Map<string, Disk>();
  readonly #monitor: Monitor;

  constructor(program: Program, options: ClusterOptions) {
    this.program = program;
    this.options = options;
    this.step = options.step;
    this.maxLog = options.maxLog;
    this.ids = Array.from({ length: options.size }, (_, index) => `s${index + 1}`);
    this.members = this.ids.map((id) => newMember(id, this.ids));
    this.manualDisk = options.manualDisk ?? false;
    for (const { id, state } of this.members)
      this.#disks.set(id, new Disk(state.persistent, this.manualDisk));
    this.#monitor = new Monitor(this);
  }

  member(id: string): Member {
    return assertDefined(this.members[this.ids.indexOf(id)], `member ${id}`);
  }

  disk(member: string): Disk {
    return assertDefined(this.#disks.get(member), 'disk of a member');
  }

  callWithId(id: number | undefined): HandlerRan | undefined {
    const event = id === undefined ? undefined : this.#byId.get(id);
    return event?.type === 'handler' ? event : undefined;
  }

  /** Returns the message that a delivery refers to, if it has been sent. */
  messageOf({
    sentBy,
    member,
    nth,
  }: Extract<Choice, { type: 'message' }>): SentMessage | undefined {
    const sender = this.callWithId(sentBy);
    const send = sender?.effects.filter((one) => one.type === 'send' && one.to === member)[nth];
    return sender && send?.type === 'send' ? { sender, message: send.message } : undefined;
  }

  /** Returns the request that a client is waiting for, if any. */
  pendingRequest(client: string): ClientRequest | undefined {
    const latest = this.#clients.get(client);
    return latest?.isWaiting === true ? latest.request : undefined;
  }

  /** Performs an action and returns its event, or undefined if the action is not possible now. */
  perform(action: Action): RunEvent | undefined {
    const event = this.hasEnded ? undefined : this.#execute(action);
    if (event === undefined) return undefined;
    this.actions.push(action);
    this.events.push(event);
    this.#byId.set(event.id, event);
    if (!this.hasEnded) this.report(this.#monitor.observe(event));
    return event;
  }

  /** Ends the run if there is a violation. One that belongs to a later step gives no verdict. */
  report(violation: Violation | undefined): void {
    if (violation === undefined || this.hasEnded) return;
    this.hasEnded = true;
    // A solution may take snapshots in any step, and a broken one must not get it out of a test.
    const { rule } = violation;
    if (RULE_STEPS[rule] <= this.step || rule === 'snapshot-integrity') this.violation = violation;
  }

  /** Checks the rules that need the whole history, and ends the run. */
  finish(): void {
    if (!this.hasEnded) this.report(this.#monitor.finish());
    this.hasEnded = true;
  }

  #execute(action: Action): RunEvent | undefined {
    const { id, at } = action;
    if (action.type === 'invoke') return this.#invoke(action);
    if (action.type === 'response') return this.#respond(action);
    const member = this.member(action.member);
    if (member.isUp === (action.type === 'start')) return undefined;
    switch (action.type) {
      case 'crash': {
        const disk = this.disk(member.id);
        disk.crash(action.keepsUpTo);
        crashMember(member, disk.saved);
        return {
          type: 'crash',
          id,
          at,
          member: member.id,
          ...(this.manualDisk && { disk: disk.saved }),
        };
      }
      case 'persisted': {
        const write = this.disk(member.id).complete();
        if (write === undefined) return undefined;
        return this.#call(action, member, { type: 'persisted', tag: write.tag }, write.startedBy);
      }
      case 'start':
        member.isUp = true;
        return this.#call(action, member, { type: 'start' }, undefined);
      case 'timer': {
        const timer = member.timers.get(action.name);
        if (timer === undefined) return undefined;
        member.timers.delete(action.name);
        return this.#call(action, member, { type: 'timer', name: action.name }, timer.setBy);
      }
      case 'message': {
        const sent = this.messageOf(action);
        if (sent === undefined) return undefined;
        const { sender, message } = sent;
        return this.#call(
          action,
          member,
          { type: 'message', from: sender.member, message },
          sender.id,
        );
      }
      case 'request': {
        const sender = this.#byId.get(action.sentBy);
        if (sender?.type !== 'invoke') return undefined;
        return this.#call(action, member, { type: 'request', request: sender.request }, sender.id);
      }
    }
  }

  #call(
    { id, at, seed }: Action,
    member: Member,
    event: HandlerEvent,
    cause: number | undefined,
  ): HandlerRan {
    const before = member.state;
    const call = callOf(member, seed, event, this.maxLog);
    const result = this.program.call(call, this.options.isTraced ?? false);
    const after = result.type === 'ok' ? withFullLog(result.state, before, this.events) : before;
    const effects = result.type === 'ok' ? result.effects : [];
    const disk = this.disk(member.id);
    disk.record(id, after.persistent, effects);
    const ran: HandlerRan = {
      type: 'handler',
      id,
      at,
      member: member.id,
      event,
      cause,
      before,
      after,
      effects,
      ...(this.manualDisk && { disk: disk.saved }),
      ...(result.trace && { trace: result.trace }),
    };
    if (result.type === 'error') this.report(handlerProblem(this, ran, result.problem));
    recordCall(member, ran);
    return ran;
  }

  #invoke({
    id,
    at,
    client,
    operation,
  }: Extract<Action, { type: 'invoke' }>): RunEvent | undefined {
    const latest = this.#clients.get(client);
    // From step 5 on, a client repeats its request until it succeeds.
    if (this.step >= 5 && latest?.isWaiting === true) return undefined;
    const request = { clientId: client, seq: (latest?.request.seq ?? 0) + 1, operation };
    this.#clients.set(client, { request, isWaiting: true });
    return { type: 'invoke', id, at, request };
  }

  #respond({ id, at, sentBy, nth }: Extract<Action, { type: 'response' }>): RunEvent | undefined {
    const sender = this.callWithId(sentBy);
    if (sender === undefined) return undefined;
    const answer = sender.effects.filter((effect) => effect.type === 'reply')[nth];
    if (answer === undefined) return undefined;
    const latest = this.#clients.get(answer.clientId);
    if (latest?.isWaiting !== true || latest.request.seq !== answer.seq) return undefined;
    const { reply } = answer;
    latest.isWaiting = !reply.ok && this.step >= 5;
    const { request } = latest;
    return { type: 'response', id, at, request, reply, member: sender.member, cause: sentBy };
  }
}
