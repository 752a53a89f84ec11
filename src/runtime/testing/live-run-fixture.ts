/** A live run in this thread with no wall clock, for testing queries against it. */

import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { ReplayToOptions } from '#runtime/time-travel/replay/replica.ts';
import { CachedReplay } from '#runtime/time-travel/replay/cached-replay.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { ThreadWorker } from '#runtime/testing/test-tab.ts';
import { LiveRun } from '#runtime/run/live-run.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { createExplainContext, type ExplainContext } from '#runtime/explain/context.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';

/** Maximum number of steps per wait. */
const STEPS_MAX = 200_000;

const ENVIRONMENT = {
  now: () => 0,
  after: () => () => undefined,
  programs: LOAD_PROGRAMS,
  shell: () => SHELL,
  memberKind: ETCD_KIND,
};

export class LiveRunFixture {
  readonly run: LiveRun;
  readonly items: FeedItem[] = [];
  readonly past = CheckpointCache.begin(new ChunkPool());
  /** Called after each step. */
  onStep: ((run: LiveRun) => void) | undefined;
  readonly #spacing: CheckpointSpacing;
  readonly #askedInstant = new CachedReplay();
  readonly #shownInstant = new CachedReplay();

  /** @param commands timed commands that the run starts with */
  constructor(
    seed: number,
    options: Partial<RunOptions> = {},
    commands: readonly TimedCommand[] = [],
    { hasWorkers = false } = {},
  ) {
    const nothing = (): void => undefined;
    this.run = new LiveRun({
      spec: { ...newRunSpec(seed, { ...defaultRunOptions(), ...options }), commands },
      programs: LOAD_PROGRAMS,
      shell: () => SHELL,
      host: new WorkerMemberHost({
        ...ENVIRONMENT,
        spawn: hasWorkers ? () => new ThreadWorker() : undefined,
      }),
      store: undefined,
      resumed: undefined,
      onNewRun: nothing,
      onRefused: (message) => {
        throw new Error(message);
      },
      onAssertion: nothing,
      onBranched: nothing,
      head: () => -1,
    });
    this.#spacing = new CheckpointSpacing(ENVIRONMENT.now, this.run, this.past);
  }

  /** Context for explaining the present. */
  get inquiry(): ExplainContext {
    return createExplainContext(this.run, this.run.window, (at, since) => this.recall(at, since));
  }

  /**
   * Returns the context for explaining an earlier time. Continues from the previously viewed time
   * if that is closer.
   */
  async contextAt(at: number): Promise<ExplainContext | undefined> {
    const shown = await this.#shownInstant.at(at, this.#replay);
    return (
      shown &&
      createExplainContext(shown, this.run.window, (earlier, since) => this.recall(earlier, since))
    );
  }

  /** Returns the run as it was at an earlier time. */
  recall(at: number, startBy?: number): Promise<LiveRun | undefined> {
    return this.#askedInstant.at(at, { ...this.#replay, startBy });
  }

  get #replay(): ReplayToOptions {
    return {
      environment: ENVIRONMENT,
      spec: this.run.sim.spec(),
      past: this.past,
      known: undefined,
      isStale: () => false,
    };
  }

  slot(name: string): SimMember {
    const slot = this.run.sim.core.slots.find((each) => each.name === name);
    if (slot === undefined) throw new Error(`no member ${name}`);
    return slot;
  }

  /** Enters a command, which takes effect at the next step. */
  async type(line: string, terminal = 'main'): Promise<void> {
    this.run.catchUp();
    await this.run.terminals.execute(terminal, line);
  }

  async until(holds: () => boolean): Promise<void> {
    for (let n = 0; !holds(); n++) {
      if (n > STEPS_MAX || !(await this.run.runNextStep()))
        throw new Error(`it did not come to pass by ${this.run.played} µs`);
      this.items.push(...this.run.feed.take());
      this.onStep?.(this.run);
      if (this.#spacing.isDue(this.run, this.past)) await this.#spacing.take(this.run, this.past);
    }
  }

  /** @param micros virtual time */
  async pass(micros: number): Promise<void> {
    const end = this.run.playhead + micros;
    await this.until(() => (this.run.sim.nextStepAt() ?? Infinity) > end);
    this.run.playhead = end;
    this.run.catchUp();
  }

  /** The running leader with the highest term. */
  get leader(): string | undefined {
    const slots = this.run.sim.core.slots.filter(
      ({ life, status }) => life === 'up' && status?.role === 'leader',
    );
    return slots.sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0]?.name;
  }

  async untilLeader(): Promise<string> {
    await this.until(() => this.leader !== undefined);
    return this.leader ?? '';
  }

  /** Returns the latest feed item of a type. */
  fact<T extends FeedEvent['type']>(
    type: T,
    holds: (fact: Extract<FeedEvent, { readonly type: T }>, item: FeedItem) => boolean = () => true,
  ): FeedItem {
    // The type is checked first.
    // Safe because `isIt` checks the type.
    const isIt = (item: FeedItem): boolean =>
      item.fact.type === type && holds(item.fact as Extract<FeedEvent, { readonly type: T }>, item);
    const found = this.items.findLast(isIt);
    if (found === undefined) throw new Error(`nothing of type ${type} happened`);
    return found;
  }
}
