/** Checks the clusters of a headless run, and keeps the evidence for each violation. */

import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { sensitiveContent, type SensitiveKind } from '#base/files/sensitive-content.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { nativeShortener } from '#node/server/native-encoders.ts';

export interface Replay {
  readonly script: string;
  readonly sensitive: readonly SensitiveKind[];
}

export interface LoggedViolation {
  readonly violation: Violation;
  /** A run that includes the violation, or undefined if the run was too long to be recorded. */
  readonly replay: Replay | undefined;
}

/** Mutable. Outlives resets and `play new`, so that they do not hide a violation. */
export class ViolationLog {
  /** The first violation of each property. */
  #logged: readonly LoggedViolation[] = [];
  /** How many of them earlier clusters had. */
  #earlier = 0;
  readonly #monitor = new ViolationMonitor(nativeShortener);
  readonly listener = this.#monitor.listener;
  readonly names = this.#monitor.names;

  get all(): readonly LoggedViolation[] {
    return this.#logged;
  }

  begun(sim: Simulator): void {
    this.#earlier = this.#logged.length;
    this.#monitor.begun(sim);
  }

  /** Checks the members that took part in a step. */
  played(sim: Simulator, work: readonly { readonly actor: number }[]): void {
    this.#monitor.played(
      sim,
      work.map(({ actor }) => actor),
    );
    const found = this.#monitor.take();
    if (found.length > 0) this.#log(sim, found);
  }

  /** Exports the run right away, because a long one frees its recording later. */
  #log(sim: Simulator, found: readonly Violation[]): void {
    const fresh = found.filter(({ property }) =>
      this.#logged.every(({ violation }) => violation.property !== property),
    );
    if (fresh.length === 0) return;
    const replay = sim.isRecorded
      ? { script: formatRunAsScenario(sim), sensitive: sensitiveContent(sim.spec().commands) }
      : undefined;
    // The longer run includes the earlier violations of this cluster, so one file is enough.
    this.#logged = [
      ...this.#logged.map((each, index) =>
        index < this.#earlier || replay === undefined ? each : { ...each, replay },
      ),
      ...fresh.map((violation) => ({ violation, replay })),
    ];
  }
}
