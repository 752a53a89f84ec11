/** Tracks a run's in-flight messages for rendering, and its pending requests for adaptive speed. */

import { FlightView, type FollowedMessage } from '#runtime/frame/flight-view.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { MessageOverflowView, MessageView } from '#protocol/frame.ts';
import { isStreamCall } from '#runtime/frame/stream-calls.ts';

/** Mutable. One per run. */
export class RunFlights {
  readonly #run: ReadableRun;
  readonly #view: FlightView;
  #newestCallAt: number | undefined;

  constructor(run: ReadableRun) {
    this.#run = run;
    this.#view = new FlightView(run.actorNames);
  }

  /** Returns the in-flight messages. */
  look(): {
    readonly messages: readonly MessageView[];
    readonly crowd: readonly MessageOverflowView[];
    readonly followed: readonly FollowedMessage[];
  } {
    const { core } = this.#run.sim;
    const seen = this.#view.look(
      core.agenda.entries(),
      (client, call) => core.clients.get(client)?.calls.get(call)?.method,
    );
    for (const m of seen.messages)
      if (m.kind === 'call') this.#newestCallAt = Math.max(this.#newestCallAt ?? 0, m.sentAt);
    return seen;
  }

  /** Start time of the latest call, or undefined if no unary call is pending. */
  get callOpenedAt(): number | undefined {
    for (const client of this.#run.sim.core.clients.values())
      for (const call of client.calls.values())
        if (!isStreamCall(call.method)) return this.#newestCallAt;
    return undefined;
  }

  /** Whether a terminal is waiting for something that will finish, unlike a watch. */
  get isWaiting(): boolean {
    return this.#run.terminals
      .waits()
      .some(
        (wait) =>
          wait.type !== 'process' || (wait.endless !== true && !this.#hasStream(wait.process)),
      );
  }

  #hasStream(process: string): boolean {
    for (const client of this.#run.sim.core.clients.values()) {
      for (const call of client.calls.values())
        if (call.process === process && isStreamCall(call.method)) return true;
    }
    return false;
  }
}
