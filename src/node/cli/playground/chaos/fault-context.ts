/** The operations that fault sequences are written in. */

import { formatScriptLine } from '#sim/commands/sim-command-line.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { checkCommand } from '#sim/simulator/apply-command.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { ClientRequest } from '#node/cli/playground/chaos/client-request.ts';
import type { FaultKind, Trigger } from '#node/cli/playground/chaos/fault-plan.ts';
import type { LeaseRenewals } from '#node/cli/playground/chaos/lease-renewals.ts';

/** Code that yields whenever it waits for the simulator. It is resumed between steps. */
export type Waiting<T = void> = Generator<void, T, void>;

/** A command that started or ended a fault. */
export interface FaultEvent {
  readonly atMicros: number;
  /** Set on the event that starts a fault. */
  readonly kind: FaultKind | undefined;
  /** The affected members or client. */
  readonly target: string;
  readonly text: string;
  readonly line: string;
}

/** If no write comes, a fault that is meant for one hits a read this many requests later. */
const READS_MAX = 10;

/** Mutable; one per simulator. */
export class FaultContext {
  readonly sim: Simulator;
  readonly events: FaultEvent[] = [];
  /** The requests since the sequences were last resumed. */
  fresh: ClientRequest[] = [];
  latest: ClientRequest | undefined;
  requestCount = 0;
  /** Whether a link is cut to hold a reply. `play heal` would release the reply. */
  isHoldingReply = false;
  /** Follows the lease that a client pause is aimed at. */
  renewals: LeaseRenewals | undefined;

  constructor(sim: Simulator) {
    this.sim = sim;
  }

  add(request: ClientRequest): void {
    this.fresh.push(request);
    this.latest = request;
    this.requestCount++;
  }

  /** Applies and logs a command. Returns false if the cluster's state does not allow it. */
  *run(command: SimCommand, target: string, text: string, kind?: FaultKind): Waiting<boolean> {
    if (checkCommand(this.sim.core, command) !== undefined) return false;
    const result = this.sim.submit(command);
    if (result.type === 'error') return false;
    this.events.push({ atMicros: result.at, kind, target, text, line: formatScriptLine(command) });
    yield* this.until(() => this.sim.now > result.at);
    return true;
  }

  /** Waits for a condition, but for no longer than `micros`. */
  *until(isMet: () => boolean, micros = Infinity): Waiting {
    const end = this.sim.now + micros;
    while (!isMet() && this.sim.now < end) yield;
  }

  sleep(micros: number): Waiting {
    return this.until(() => false, micros);
  }

  trigger({ requests, micros }: Trigger): Waiting {
    const count = this.requestCount - this.fresh.length + requests;
    return this.until(() => this.requestCount >= count, micros);
  }

  /** Returns the first matching request that has only just been sent. */
  *request(matches: (request: ClientRequest) => boolean): Waiting<ClientRequest> {
    for (;;) {
      const request = this.fresh.find(matches);
      if (request !== undefined) return request;
      yield;
    }
  }

  /** Like {@link FaultContext.request}, but prefers a write, and skips stopped members. */
  write(): Waiting<ClientRequest> {
    const count = this.requestCount + READS_MAX;
    return this.request(
      ({ isWrite, member }) => member.life === 'up' && (isWrite || this.requestCount >= count),
    );
  }
}
