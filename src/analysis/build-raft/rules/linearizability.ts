/**
 * The rule that the results that clients see fit one order. Keys are independent, so each has its
 * own history, with positions in the run as times.
 *
 * The order of commits almost always explains the results, and is cheap to follow. A key needs the
 * exhaustive search only once one of its results departs from that order.
 */

import { wrongResult, type Outcome } from '#analysis/build-raft/rules/causes/replies.ts';
import { isSameRequest } from '#analysis/build-raft/rules/entries.ts';
import type { Milestones, Response, RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { valueAfter } from '#analysis/build-raft/value-after.ts';
import { searchOrder, type Model } from '#analysis/checker/guarantees/search.ts';
import { assertDefined } from '#base/assert.ts';
import type { ClientRequest, Operation } from '#protocol/build-raft/handler.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

/** The search's limits after a response, and at the end of the run. */
const QUICK_STEPS = 20_000;
const FINAL_STEPS = 100_000;

const REGISTER: Model<string, Operation, string> = {
  initial: '',
  step(value, operation, output) {
    const after = valueAfter(value, operation);
    return output === undefined || output === after ? after : undefined;
  },
  name: (value) => value,
};

interface ClientOperation {
  readonly request: ClientRequest;
  readonly input: Operation;
  readonly invokedAt: number;
  returnedAt: number;
  output: string | undefined;
  /** The results that the order of commits allows. Empty for a write that is not committed. */
  readonly expected: string[];
}

interface KeyHistory {
  readonly operations: ClientOperation[];
  /** The value after all committed writes. */
  value: string;
  status: 'in-commit-order' | 'searched' | 'undecided';
  readonly outcomes: Outcome[];
}

export class Linearizability {
  private readonly run: RunSoFar;
  private readonly past: Milestones;
  readonly #keys = new Map<string, KeyHistory>();
  /** The operation that each client is waiting for. */
  readonly #open = new Map<string, ClientOperation>();
  #time = 0;

  constructor(run: RunSoFar, past: Milestones) {
    this.run = run;
    this.past = past;
  }

  invoke(request: ClientRequest): void {
    const { operation: input } = request;
    const history = this.#history(input.key);
    const operation = {
      request,
      input,
      invokedAt: this.#time++,
      returnedAt: Infinity,
      output: undefined,
      expected: input.type === 'get' ? [history.value] : [],
    };
    history.operations.push(operation);
    this.#open.set(request.clientId, operation);
  }

  /** Takes note of a committed request. A write takes effect at its first commit. */
  commit(request: ClientRequest): void {
    const write = this.#open.get(request.clientId);
    if (write?.expected.length !== 0 || !isSameRequest(write.request, request)) return;
    const { key } = write.input;
    const history = this.#history(key);
    history.value = valueAfter(history.value, write.input);
    write.expected.push(history.value);
    for (const { input, expected } of this.#open.values())
      if (input.type === 'get' && input.key === key) expected.push(history.value);
  }

  respond(response: Response): Violation | undefined {
    const { request, reply } = response;
    if (!reply.ok) return undefined;
    const operation = assertDefined(this.#open.get(request.clientId), 'open operation');
    this.#open.delete(request.clientId);
    operation.returnedAt = this.#time++;
    operation.output = reply.value;
    const history = this.#history(request.operation.key);
    history.outcomes.push({ ...operation, output: reply.value, response });
    if (history.status === 'undecided') return undefined;
    if (history.status === 'in-commit-order' && operation.expected.includes(reply.value))
      return undefined;
    return this.#search(history, QUICK_STEPS);
  }

  /** Searches the undecided keys once more. One that stays undecided is no failure. */
  finish(): Violation | undefined {
    for (const history of this.#keys.values()) {
      const found = history.status === 'undecided' ? this.#search(history, FINAL_STEPS) : undefined;
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #history(key: string): KeyHistory {
    const history = this.#keys.get(key) ?? {
      operations: [],
      outcomes: [],
      value: '',
      status: 'in-commit-order',
    };
    this.#keys.set(key, history);
    return history;
  }

  #search(history: KeyHistory, steps: number): Violation | undefined {
    const { type } = searchOrder(history.operations, REGISTER, steps);
    history.status = type === 'undecided' ? 'undecided' : 'searched';
    if (type !== 'impossible') return undefined;
    const { outcomes } = history;
    const wrong = assertDefined(
      outcomes.findLast(({ expected, output }) => !expected.includes(output)),
      'result that departs from the order of commits',
    );
    const facts = wrongResult(this.run, this.past, wrong, outcomes);
    return {
      rule: 'linearizability',
      facts,
      members: [wrong.response.member],
      indexes: [
        ...new Set(
          facts.flatMap(({ values: { index } }) => (typeof index === 'number' ? [index] : [])),
        ),
      ],
    };
  }
}
