/** A cluster on a student's code that the user controls, at a speed that can be watched. */

import { findBlame, withShortTrace } from '#analysis/build-raft/blame/blame.ts';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { LiveCommand, LiveOptions, LiveUpdate } from '#protocol/build-raft/live.ts';

/** The lowest limit, so that a few writes are enough to see a snapshot. */
const MAX_LOG = 4;
const CLIENTS = ['c1', 'c2', 'c3'];
/** How many times slower than real time the run is shown, with and without traffic. */
const SLOWDOWN = { busy: 100, quiet: 5 } as const;
/** The least real time that an event takes, which bounds the work of one command, in ms. */
const EVENT_WATCH_MS = 10;
/** A step gives up if nothing happens for this long, in virtual ms. */
const STEP_MS = 10_000;
/** The rules need the whole history, so a run ends when that reaches either limit. */
export const HISTORY_MAX = { events: 20_000, characters: 40_000_000 } as const;

export class LiveRun {
  readonly #simulation: Simulation;
  readonly #clients: Clients;
  #partition: LiveUpdate['partition'] = [];
  /** The number of events already reported, and their size as JSON. */
  #reported = 0;
  #characters = 0;

  constructor(program: Program, { step, size, seed, manualDisk }: LiveOptions) {
    // The user may crash members in any step, so a rule of a later step is reported too.
    const cluster = new Cluster(program, {
      step: step < 4 ? 4 : step,
      size,
      maxLog: step >= 6 ? MAX_LOG : undefined,
      manualDisk: manualDisk === true || program.manualDisk === true,
      isTraced: true,
    });
    this.#simulation = new Simulation(cluster, seed);
    this.#clients = new Clients(this.#simulation);
    for (const member of cluster.ids) this.#simulation.perform({ type: 'start', member });
  }

  perform(command: LiveCommand): void {
    if (this.#simulation.cluster.hasEnded || this.#isFull()) return;
    switch (command.type) {
      case 'play':
        return this.#play(command.watchMs);
      case 'step':
        return void this.#runToEvent(STEP_MS);
      case 'kill':
        return void this.#simulation.perform({ type: 'crash', member: command.member });
      case 'restart':
        return void this.#simulation.perform({ type: 'start', member: command.member });
      case 'partition':
        return this.#separate(command.side);
      case 'heal':
        return this.#separate([]);
      case 'request': {
        const client = this.#freeClient();
        if (client !== undefined) this.#clients.submit(client, command.operation, this.#contact());
      }
    }
  }

  /** Returns the present state, with the events that are new since the last call. */
  takeUpdate(): LiveUpdate {
    const { cluster, network, now } = this.#simulation;
    const events = cluster.events.slice(this.#reported).map(withShortTrace);
    this.#reported = cluster.events.length;
    for (const event of events) this.#characters += JSON.stringify(event).length;
    return {
      type: 'update',
      members: cluster.ids,
      now,
      events,
      inFlight: network.inFlight.flatMap(({ delivery, to, at }) =>
        'sentBy' in delivery ? [{ sentBy: delivery.sentBy, to, arrivesAt: at }] : [],
      ),
      partition: this.#partition,
      canRequest: this.#freeClient() !== undefined,
      end: cluster.violation ?? (this.#isFull() ? 'full' : undefined),
      blame: cluster.violation && findBlame(cluster.events, cluster.violation),
    };
  }

  #isFull(): boolean {
    return this.#reported >= HISTORY_MAX.events || this.#characters >= HISTORY_MAX.characters;
  }

  #freeClient(): string | undefined {
    return CLIENTS.find((client) => !this.#clients.isBusy(client));
  }

  /** Returns the member to try first. A timeout at a dead one would take long to watch. */
  #contact(): string | undefined {
    const running = this.#simulation.cluster.members
      .filter(({ isUp }) => isUp)
      .toSorted((a, b) => b.state.persistent.currentTerm - a.state.persistent.currentTerm);
    return (running.find(({ state }) => state.volatile.role === 'leader') ?? running[0])?.id;
  }

  #play(watchMs: number): void {
    const simulation = this.#simulation;
    for (let left = watchMs; left > 0;) {
      const { now, network, cluster } = simulation;
      const isWriting = cluster.ids.some((id) => cluster.disk(id).writes.length > 0);
      const slowdown =
        network.nextArrival === Infinity && !isWriting ? SLOWDOWN.quiet : SLOWDOWN.busy;
      if (!this.#runToEvent(left / slowdown)) return;
      left -= Math.max(EVENT_WATCH_MS, (simulation.now - now) * slowdown);
    }
  }

  /** Returns whether an event happened within `ms` and the run can continue. */
  #runToEvent(ms: number): boolean {
    const { cluster } = this.#simulation;
    const count = cluster.events.length;
    return this.#clients.run(ms, () => cluster.events.length > count);
  }

  #separate(side: readonly string[]): void {
    const { cluster, network } = this.#simulation;
    const rest = cluster.ids.filter((member) => !side.includes(member));
    network.heal();
    for (const one of side)
      for (const other of rest) {
        network.setLink(one, other, { mode: 'cut' });
        network.setLink(other, one, { mode: 'cut' });
      }
    network.keepOnly(({ from, to }) => network.link(from, to).mode === 'open');
    this.#partition = side.length > 0 && rest.length > 0 ? [side, rest] : [];
  }
}
