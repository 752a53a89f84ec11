/** Checks `election-liveness` and `request-liveness` on a healthy group. */

import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients, unusedClient } from '#analysis/build-raft/suite/clients.ts';
import { Deadline, DEADLINE_MS } from '#analysis/build-raft/suite/progress/deadline.ts';
import {
  HealthyGroup,
  type Leadership,
} from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { stalledElection } from '#analysis/build-raft/suite/progress/stalled-election.ts';
import {
  stalledRequest,
  unappliedWrite,
} from '#analysis/build-raft/suite/progress/stalled-request.ts';
import { assertDefined } from '#base/assert.ts';
import type { ClientRequest, Operation } from '#protocol/build-raft/handler.ts';

const STABLE_MS = 5000;
/** The key of the writes made here. Tests do not use it, so their lost writes stay visible. */
const KEY = 'z';

const requestsOf = (cluster: Cluster): ClientRequest[] =>
  cluster.events.flatMap((event) => (event.type === 'invoke' ? [event.request] : []));

/** A client that performs operations one after the other. */
interface Script {
  readonly client: string;
  readonly operations: Operation[];
  /** The time by which the current operation must succeed. */
  readonly deadline: Deadline;
}

class LivenessCheck {
  private readonly simulation: Simulation;
  private readonly group: HealthyGroup;
  readonly #cluster: Cluster;
  readonly #clients: Clients;
  #scripts: Script[] = [];
  /** Clients that still repeat a write from before the group was healthy. */
  readonly #writers: string[] = [];
  readonly #newClient: string;

  constructor(simulation: Simulation, group: HealthyGroup) {
    this.simulation = simulation;
    this.group = group;
    this.#cluster = simulation.cluster;
    this.#clients = new Clients(simulation, group.ids);
    const used = new Set(requestsOf(this.#cluster).map(({ clientId }) => clientId));
    this.#newClient = unusedClient(used);
  }

  run(): void {
    const stable = this.#checkElection();
    if (stable === undefined || this.#cluster.step === 1) return;
    this.#finishScripts();
    this.#checkWrite(stable);
  }

  /** Returns the leadership that lasted, unless the run has ended. */
  #checkElection(): Leadership | undefined {
    const { simulation, group } = this;
    const deadline = new Deadline(simulation.now);
    let isFirst = true;
    while (this.#awaitLeadership(deadline)) {
      // Starting the clients only now saves the calls that would reject them.
      if (isFirst) this.#startClients();
      isFirst = false;
      const leadership = assertDefined(group.leadership(), 'leadership');
      if (!this.#run(STABLE_MS, () => !group.keeps(leadership)))
        return this.#cluster.hasEnded ? undefined : leadership;
    }
    if (!this.#cluster.hasEnded) this.#cluster.report(stalledElection(group, deadline.seconds));
    return undefined;
  }

  #awaitLeadership(deadline: Deadline): boolean {
    const { simulation, group } = this;
    do {
      const ms = deadline.at - simulation.now;
      if (ms >= 0 && this.#run(ms, () => group.leadership() !== undefined)) return true;
    } while (!this.#cluster.hasEnded && deadline.extend(group));
    return false;
  }

  /** Repeats the unfinished requests and reads every key, so that a lost write shows. */
  #startClients(): void {
    if (this.#cluster.step < 5) return;
    const requests = requestsOf(this.#cluster);
    for (const client of new Set(requests.map(({ clientId }) => clientId))) {
      const operation = this.#cluster.pendingRequest(client)?.operation;
      if (operation?.type === 'get') this.#addScript(client, [operation]);
      else if (operation !== undefined) {
        this.#writers.push(client);
        this.#submit(client, operation);
      }
    }
    const keys = new Set(requests.map(({ operation }) => operation.key));
    const reads = [...keys].map((key) => ({ type: 'get', key }) as const);
    this.#addScript(this.#newClient, reads);
  }

  #checkWrite(stable: Leadership): void {
    const { group } = this;
    if (this.#cluster.hasEnded) return;
    this.#addScript(this.#newClient, [{ type: 'put', key: KEY, value: 'done' }]);
    // A repeated write may be an entry of an earlier term, which need not commit without a new
    // write. Its time therefore counts from here.
    const deadline = new Deadline(this.simulation.now);
    this.#scripts.push(...this.#writers.map((client) => ({ client, operations: [], deadline })));
    this.#finishScripts();

    const write = requestsOf(this.#cluster).findLast(
      ({ clientId }) => clientId === this.#newClient,
    );
    const index = write && group.committedIndexOf(write);
    if (index === undefined) return;
    const findLagging = () => group.members.find(({ state }) => state.volatile.lastApplied < index);
    // A new leader may be unable to tell the followers that the write is committed.
    this.#run(DEADLINE_MS, () => findLagging() === undefined || !group.keeps(stable));
    const lagging = findLagging();
    if (lagging !== undefined && group.keeps(stable))
      this.#cluster.report(unappliedWrite(group, lagging, index));
  }

  #submit(client: string, operation: Operation): void {
    this.#clients.submit(client, operation, this.group.leadership()?.leader);
  }

  #addScript(client: string, [first, ...operations]: readonly Operation[]): void {
    if (first === undefined) return;
    this.#submit(client, first);
    this.#scripts.push({ client, operations, deadline: new Deadline(this.simulation.now) });
  }

  #finishScripts(): void {
    this.#run(Infinity, () => this.#scripts.length === 0);
  }

  /** Runs until the goal holds, while the scripts proceed. Reports one that misses its deadline. */
  #run(ms: number, goal: () => boolean): boolean {
    const { simulation, group } = this;
    const end = simulation.now + ms;
    const hasSucceeded = ({ client }: Script): boolean => !this.#clients.isBusy(client);
    while (!this.#cluster.hasEnded) {
      const until = Math.min(end, ...this.#scripts.map(({ deadline }) => deadline.at));
      if (goal()) return true;
      const wasInterrupted = this.#clients.run(
        until - simulation.now,
        () => goal() || this.#scripts.some(hasSucceeded),
      );
      if (this.#cluster.hasEnded) break;
      if (!wasInterrupted) {
        const late = this.#scripts.find(({ deadline }) => deadline.at === until);
        if (late === undefined) break;
        if (!late.deadline.extend(group))
          this.#cluster.report(stalledRequest(group, late.client, late.deadline.seconds));
      }
      for (const script of this.#scripts.filter(hasSucceeded)) {
        this.#scripts = this.#scripts.filter((other) => other !== script);
        this.#addScript(script.client, script.operations);
      }
    }
    return false;
  }
}

/**
 * Makes the group healthy, and reports a violation to the cluster if it makes no progress. Only the
 * cluster's past matters, so the simulation may be a new one over a replayed cluster.
 */
export function checkLiveness(simulation: Simulation, group: readonly string[]): void {
  if (!simulation.cluster.hasEnded)
    new LivenessCheck(simulation, new HealthyGroup(simulation, group)).run();
}
