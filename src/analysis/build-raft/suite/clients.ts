/** Simulated clients, which behave as the "Clients" section of `api.d.ts` promises. */

import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { elementAt } from '#base/assert.ts';
import type { ClientReply, Operation } from '#protocol/build-raft/handler.ts';

const TIMEOUT_MS = 1000;
/** The pause after a rejection without a useful hint, so that an election costs few calls. */
const BACKOFF_MS = 50;

export function unusedClient(used: Pick<ReadonlySet<string>, 'has'>): string {
  let number = 1;
  while (used.has(`c${number}`)) number++;
  return `c${number}`;
}

/** An operation that a client keeps trying. */
interface Task {
  readonly operation: Operation;
  /** The event that began the current request. */
  invokedBy: number | undefined;
  /** The members left in this round of attempts, in order. Hints can only reorder them. */
  untried: string[];
  retryAt: number;
}

/**
 * Clients retry only while time passes through this class's `run`. Under `Simulation.run`, their
 * requests and replies still travel, so a directed scenario can make a single attempt that way.
 */
export class Clients {
  private readonly simulation: Simulation;
  private readonly members: readonly string[];
  readonly #tasks = new Map<string, Task>();
  /** The number of the cluster's events that have been searched for replies. */
  #seen: number;
  #lastToSucceed: string | undefined;

  /** @param members the members that the clients try */
  constructor(simulation: Simulation, members: readonly string[] = simulation.cluster.ids) {
    this.simulation = simulation;
    this.members = members;
    this.#seen = simulation.cluster.events.length;
  }

  /** Whether the client's latest operation has yet to succeed. */
  isBusy(client: string): boolean {
    this.#receive();
    return this.#tasks.has(client);
  }

  /**
   * Sends an operation, and keeps trying until it succeeds. Before step 5, it replaces the client's
   * unfinished operation. In step 5, a client may not give up, so it repeats that one instead.
   * @param first the member to try first; by default, the last one that reported a success
   */
  submit(client: string, operation: Operation, first?: string): void {
    this.#receive();
    const { step, events } = this.simulation.cluster;
    const pending = step >= 5 ? this.simulation.cluster.pendingRequest(client) : undefined;
    const invoked =
      pending && events.findLast((event) => event.type === 'invoke' && event.request === pending);
    const start = first ?? this.#lastToSucceed ?? elementAt(this.members, 0);
    const task: Task = {
      operation: pending?.operation ?? operation,
      invokedBy: invoked?.id,
      untried: [start, ...this.members.filter((member) => member !== start)],
      retryAt: this.simulation.now,
    };
    this.#tasks.set(client, task);
    this.#attempt(client, task);
  }

  /** Works like `Simulation.run`, with retries. */
  run(ms: number, goal: () => boolean = () => false): boolean {
    const { simulation } = this;
    const end = simulation.now + ms;
    while (!simulation.cluster.hasEnded) {
      this.#receive();
      if (goal()) return true;
      for (const [client, task] of this.#tasks)
        if (task.retryAt <= simulation.now) this.#attempt(client, task);
      const until = Math.min(end, this.#nextRetry());
      let isReached = false;
      const wasInterrupted = simulation.run(until - simulation.now, () => {
        this.#receive();
        isReached = goal();
        return isReached || this.#nextRetry() < until;
      });
      if (isReached) return true;
      if (!wasInterrupted && until === end) break;
    }
    return false;
  }

  #nextRetry(): number {
    let next = Infinity;
    for (const { retryAt } of this.#tasks.values()) next = Math.min(next, retryAt);
    return next;
  }

  #attempt(client: string, task: Task): void {
    const { simulation } = this;
    if (task.invokedBy === undefined || simulation.cluster.step < 5) {
      const { operation } = task;
      task.invokedBy = simulation.perform({ type: 'invoke', client, operation })?.id;
    }
    task.retryAt = simulation.now + TIMEOUT_MS;
    const member = elementAt(task.untried, 0);
    task.untried = task.untried.length > 1 ? task.untried.slice(1) : [...this.members];
    if (task.invokedBy === undefined) return;
    const delivery = { type: 'request', member, sentBy: task.invokedBy } as const;
    simulation.network.send(simulation.now, { from: client, to: member, delivery });
  }

  #receive(): void {
    const { events } = this.simulation.cluster;
    while (this.#seen < events.length) {
      const event = elementAt(events, this.#seen++);
      if (event.type === 'response')
        this.#onReply(event.request.clientId, event.member, event.reply);
    }
  }

  #onReply(client: string, member: string, reply: ClientReply): void {
    const task = this.#tasks.get(client);
    if (task === undefined) return;
    if (reply.ok) {
      this.#tasks.delete(client);
      if (this.members.includes(member)) this.#lastToSucceed = member;
      return;
    }
    const hint = task.untried.find((untried) => untried === reply.leaderId);
    if (hint !== undefined) task.untried = [hint, ...task.untried.filter((id) => id !== hint)];
    const pause = hint === undefined ? BACKOFF_MS : 0;
    task.retryAt = Math.min(task.retryAt, this.simulation.now + pause);
  }
}
