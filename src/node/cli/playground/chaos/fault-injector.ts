/** Runs a seed's fault plan against a cluster, starting at the first request of a real client. */

import type { Simulator } from '#sim/simulator/simulator.ts';
import { injectClientPauses, injectReplyFaults } from '#node/cli/playground/chaos/client-faults.ts';
import { clientRequestOf } from '#node/cli/playground/chaos/client-request.ts';
import { injectClusterFaults } from '#node/cli/playground/chaos/cluster-faults.ts';
import {
  FaultContext,
  type FaultEvent,
  type Waiting,
} from '#node/cli/playground/chaos/fault-context.ts';
import type { FaultKind, FaultPlan } from '#node/cli/playground/chaos/fault-plan.ts';

/** Mutable; one per seed. */
export class FaultInjector {
  readonly #plan: FaultPlan;
  #context: FaultContext | undefined;
  #sequences: readonly Waiting<never>[] = [];
  /** The faults in clusters that a reset has replaced. */
  #earlier: readonly FaultKind[] = [];
  #requestCount = 0;

  constructor(plan: FaultPlan) {
    this.#plan = plan;
  }

  /** The events since the start or the last reset, which is also what a saved run contains. */
  get events(): readonly FaultEvent[] {
    return this.#context?.events ?? [];
  }

  /** All faults that were injected. */
  get faults(): readonly FaultKind[] {
    return [...this.#earlier, ...this.events.flatMap(({ kind }) => kind ?? [])];
  }

  get requestCount(): number {
    return this.#requestCount;
  }

  /** Submits the commands that are due. Call this before every step. */
  poll(sim: Simulator): void {
    const context = this.#context?.sim === sim ? this.#context : this.#attach(sim);
    if (context.requestCount > 0) for (const sequence of this.#sequences) sequence.next();
    context.fresh = [];
  }

  #attach(sim: Simulator): FaultContext {
    this.#earlier = this.faults;
    const context = new FaultContext(sim);
    this.#context = context;
    this.#sequences = [injectClusterFaults, injectReplyFaults, injectClientPauses].map((inject) =>
      inject(context, this.#plan),
    );
    sim.hear({
      call: (client, call, event) => {
        context.renewals?.observe(client, call, event);
        const request = clientRequestOf(sim.core, client, call, event);
        if (request === undefined) return;
        this.#requestCount++;
        context.add(request);
      },
      exited: () => undefined,
    });
    return context;
  }
}
