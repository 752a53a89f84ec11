/** A cluster in which the test decides what each handler call does. */

import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import {
  explainViolation,
  type Explanation,
} from '#analysis/build-raft/explain/explain-violation.ts';
import type { Choice } from '#analysis/build-raft/simulator/action.ts';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { assertDefined } from '#base/assert.ts';
import type {
  ClientReply,
  ClientRequest,
  Effect,
  HandlerCall,
  HandlerResult,
  LogEntry,
  Operation,
  RaftMessage,
  RaftState,
  Snapshot,
} from '#protocol/build-raft/handler.ts';
import type { RunEvent, Step } from '#protocol/build-raft/run.ts';
import type { Rule } from '#protocol/build-raft/verdict.ts';

/** The fields that a call sets, and its effects. */
export interface Script extends Partial<RaftState['volatile']> {
  readonly term?: number;
  readonly votedFor?: string | null;
  /** Without the placeholder. */
  readonly log?: readonly LogEntry[];
  readonly snapshot?: Snapshot;
  readonly apply?: readonly number[];
  readonly effects?: readonly Effect[];
  readonly throws?: string;
}

export const put = (term: number, value: string, seq = 1, clientId = `c${value}`): LogEntry => ({
  term,
  command: { clientId, seq, operation: { type: 'put', key: 'x', value } },
});

export const noOp = (term: number): LogEntry => ({ term, command: null });

export const send = (to: string, message: RaftMessage = { type: 'Note' }): Effect => ({
  type: 'send',
  to,
  message,
});

function perform({ state: { persistent, volatile } }: HandlerCall, script: Script): HandlerResult {
  const { snapshot = persistent.snapshot, ...rest } = script;
  const { term, votedFor, log, apply = [], effects = [], throws, ...fields } = rest;
  if (throws !== undefined)
    return { type: 'error', problem: { kind: 'exception', detail: throws } };
  return {
    type: 'ok',
    state: {
      persistent: {
        currentTerm: term ?? persistent.currentTerm,
        votedFor: votedFor === undefined ? persistent.votedFor : votedFor,
        log: log === undefined ? persistent.log : [noOp(snapshot?.term ?? 0), ...log],
        ...(snapshot && { snapshot }),
        extra: {},
      },
      volatile: { ...volatile, ...fields },
    },
    effects: [
      { type: 'setTimer', name: 'tick', ms: 1 },
      ...apply.map((index): Effect => ({ type: 'apply', index })),
      ...effects,
    ],
  };
}

export class ScriptedCluster {
  readonly cluster: Cluster;
  /** The time of the next events. */
  now = 0;
  #script: Script = {};

  constructor(step: Step, size = 3, manualDisk = false) {
    this.cluster = new Cluster(
      { call: (call) => perform(call, this.#script) },
      { step, size, manualDisk },
    );
    for (const member of this.cluster.ids) this.#perform({ type: 'start', member });
  }

  get rule(): Rule | undefined {
    return this.cluster.violation?.rule;
  }

  /** Whether no rule has ended the run, with or without a verdict. */
  get isRunning(): boolean {
    return !this.cluster.hasEnded;
  }

  get explanation(): Explanation {
    const violation = assertDefined(this.cluster.violation, 'violation');
    return explainViolation(violation, ENGLISH_EXPLANATIONS);
  }

  /** Fires a member's timer, and returns the ID of the event. */
  call(member: string, script: Script, name = 'tick'): number {
    return this.#perform({ type: 'timer', member, name }, script).id;
  }

  deliver(member: string, sentBy: number, script: Script = {}): number {
    return this.#perform({ type: 'message', member, sentBy, nth: 0 }, script).id;
  }

  completeWrite(member: string, script: Script = {}): RunEvent {
    return this.#perform({ type: 'persisted', member }, script);
  }

  crash(member: string, keepsUpTo?: number): number {
    return this.#perform({ type: 'crash', member, keepsUpTo }).id;
  }

  restart(member: string, script: Script = {}): void {
    this.crash(member);
    this.#perform({ type: 'start', member }, script);
  }

  /** Has a member win a term with the recorded votes of the voters. Returns the last vote. */
  elect(member: string, term: number, voters: readonly string[]): number | undefined {
    this.call(member, { term, votedFor: member, role: 'candidate' });
    const votes = voters.map((id) => this.call(id, { term, votedFor: member, role: 'follower' }));
    this.call(member, { role: 'leader' });
    return votes.at(-1);
  }

  /** Gives the members a log, and then has the first of them commit all of it. */
  commit(log: readonly LogEntry[], leader: string, ...others: readonly string[]): number {
    const sentBy = this.call(leader, { log, effects: others.map((member) => send(member)) });
    for (const member of others) this.deliver(member, sentBy, { log });
    return this.call(leader, { commitIndex: log.length });
  }

  invoke(client: string, operation: Operation): ClientRequest {
    this.#perform({ type: 'invoke', client, operation });
    return assertDefined(this.cluster.pendingRequest(client), `request of ${client}`);
  }

  /** Sends a reply, which reaches its client only through {@link receive}. */
  reply(member: string, request: ClientRequest, reply: ClientReply, script: Script = {}): number {
    const { clientId, seq } = request;
    return this.call(member, { ...script, effects: [{ type: 'reply', clientId, seq, reply }] });
  }

  receive(sentBy: number): void {
    this.#perform({ type: 'response', sentBy, nth: 0 });
  }

  /** Throws if the run has already ended, so a test also shows that no rule fired too early. */
  #perform(choice: Choice, script: Script = {}): RunEvent {
    this.#script = script;
    const id = this.cluster.events.length + 1;
    const event = this.cluster.perform({ ...choice, id, at: this.now, seed: 0 });
    return assertDefined(event, () => `event ${id}, after the rule ${this.rule}`);
  }
}
