/** Checks the safety rules after every event of a run. */

import { applyOrder, ExactlyOnce } from '#analysis/build-raft/rules/applying.ts';
import { earlyReply } from '#analysis/build-raft/rules/causes/replies.ts';
import {
  committedEntriesStay,
  durability,
  monotoneCommit,
  oneEntryPerIndex,
} from '#analysis/build-raft/rules/commits.ts';
import { DiskDurability, oneWinPerTerm, WriteLimit } from '#analysis/build-raft/rules/disk.ts';
import {
  electionSafety,
  monotoneTerm,
  monotoneVote,
} from '#analysis/build-raft/rules/elections.ts';
import { EndlessExchange } from '#analysis/build-raft/rules/endless-exchange.ts';
import {
  firstDifference,
  commandText,
  isSameRequest,
  requestKey,
} from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { leaderCompleteness } from '#analysis/build-raft/rules/leader-completeness.ts';
import { Linearizability } from '#analysis/build-raft/rules/linearizability.ts';
import { leaderAppendOnly, logMatching } from '#analysis/build-raft/rules/logs.ts';
import { MessageLimit } from '#analysis/build-raft/rules/message-limit.ts';
import {
  commitsOf,
  Milestones,
  type Observation,
  type RunSoFar,
  type Response,
} from '#analysis/build-raft/rules/run-so-far.ts';
import { logSize, snapshotContents, snapshotLabel } from '#analysis/build-raft/rules/snapshots.ts';
import type { HandlerRan, RunEvent, Step } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

type Check = (observation: Observation) => Violation | undefined;

/**
 * Checks that a write is committed before it is acknowledged. A reply is judged when a client
 * receives it, by the state at the end of the call that sent it.
 */
function acknowledgedWrite(
  run: RunSoFar,
  past: Milestones,
  response: Response,
): Violation | undefined {
  const { request, reply, member, cause } = response;
  if (!reply.ok || request.operation.type === 'get') return undefined;
  const commit = past.requests.get(requestKey(request));
  if (commit !== undefined && isSameRequest(commit.entry.command, request)) {
    const later = run.events.findLast(({ id }) => id === cause || id === commit.call.id);
    if (later?.id === cause) return undefined;
  }
  const values = { member, client: request.clientId, command: commandText(request) };
  return {
    rule: 'acknowledged-write',
    facts: [fact('acknowledged-uncommitted', response, values), earlyReply(run, response)],
    members: [member],
    indexes: [],
  };
}

export class Monitor {
  readonly run: RunSoFar;
  readonly #past = new Milestones();
  readonly #diskDurability = new DiskDurability();
  readonly #linearizability: Linearizability;
  readonly #checks: readonly Check[];

  constructor(run: RunSoFar) {
    this.run = run;
    this.#linearizability = new Linearizability(run, this.#past);
    const messageLimit = new MessageLimit();
    const endlessExchange = new EndlessExchange();
    const writeLimit = new WriteLimit();
    const exactlyOnce = new ExactlyOnce();
    // Each check with its first step. If a call breaks several rules, the first one is reported.
    const checks: readonly (readonly [Step, Check])[] = [
      [1, snapshotLabel],
      [2, leaderCompleteness],
      [1, monotoneTerm],
      [1, monotoneVote],
      [1, electionSafety],
      [1, oneWinPerTerm],
      [2, leaderAppendOnly],
      [2, committedEntriesStay],
      [2, monotoneCommit],
      [2, logMatching],
      [2, oneEntryPerIndex],
      [2, (observation) => this.#diskDurability.check(observation)],
      [2, durability],
      [2, applyOrder],
      [5, (observation) => exactlyOnce.check(observation)],
      [1, snapshotContents],
      [6, logSize],
      [2, (observation) => endlessExchange.check(observation)],
      [1, (observation) => messageLimit.check(observation)],
      [1, (observation) => writeLimit.check(observation)],
    ];
    this.#checks = checks.filter(([step]) => step <= run.step).map(([, check]) => check);
  }

  observe(event: RunEvent): Violation | undefined {
    const { run } = this;
    this.#diskDurability.record(event);
    if (event.type === 'handler') return this.#observeCall(event);
    if (event.type === 'invoke' && run.step >= 5) this.#linearizability.invoke(event.request);
    if (event.type !== 'response' || run.step === 1) return undefined;
    return (
      acknowledgedWrite(run, this.#past, event) ??
      (run.step >= 5 ? this.#linearizability.respond(event) : undefined)
    );
  }

  /** Checks the rules that need the whole history. */
  finish(): Violation | undefined {
    return this.#linearizability.finish();
  }

  #observeCall(call: HandlerRan): Violation | undefined {
    const commits = commitsOf(call);
    const changedFrom = firstDifference(call.before.persistent.log, call.after.persistent.log);
    const observation = { run: this.run, past: this.#past, call, commits, changedFrom };
    for (const check of this.#checks) {
      const violation = check(observation);
      if (violation !== undefined) return violation;
    }
    this.#past.record(call, commits);
    for (const { entry } of commits)
      if (entry.command !== null) this.#linearizability.commit(entry.command);
    return undefined;
  }
}
