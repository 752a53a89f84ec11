/** A manual cluster that remembers its moves, so that it can be forked and replayed. */

import { assert } from '#base/assert.ts';
import type { ManualReplay, ManualSetup, ManualView, Move } from '#protocol/manual-run.ts';
import { formatMove } from '#protocol/move-text.ts';
import type { MemberLog, Problem, TermLog } from '#protocol/practice.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import type { Envelope } from '#runtime/manual/network.ts';
import { replayOf } from '#runtime/manual/view.ts';

/** A problem, and the forks of its state that gave the answer. */
export interface SolvedProblem {
  readonly problem: Problem;
  readonly runs: ReadonlyMap<string, RecordedRun>;
}

export class RecordedRun {
  readonly cluster: ManualCluster;
  readonly moves: Move[];
  readonly #setup: ManualSetup;
  readonly #forkedAt: number;

  constructor(setup: ManualSetup, moves: readonly Move[] = []) {
    this.cluster = new ManualCluster(setup, moves);
    this.moves = [...moves];
    this.#setup = setup;
    this.#forkedAt = moves.length;
  }

  get names(): readonly string[] {
    return this.cluster.members.map(({ name }) => name);
  }

  get logs(): readonly MemberLog[] {
    return this.names.map((name) => ({ name, log: this.logOf(name) }));
  }

  get highestTerm(): number {
    return Math.max(...this.cluster.members.map(({ term }) => term));
  }

  logOf(member: string): TermLog {
    return this.cluster.member(member).log.map(({ term }) => term);
  }

  play(move: Move): void {
    assert(this.cluster.play(move), () => `cannot ${formatMove(move)}`);
    this.moves.push(move);
  }

  handle(type: 'deliver' | 'drop' | 'duplicate', envelope: Envelope): void {
    this.play({ type, message: this.cluster.network.addressOf(envelope) });
  }

  /** Handles the oldest matching message until none is left. */
  handleAll(type: 'deliver' | 'drop', matches: (envelope: Envelope) => boolean = () => true): void {
    const next = (): Envelope | undefined => this.cluster.network.waiting.find(matches);
    for (let envelope = next(); envelope; envelope = next()) this.handle(type, envelope);
  }

  /** Delivers messages until the cluster is quiet. One move delivers only a limited number. */
  settle(): void {
    while (this.cluster.network.waiting.length > 0) this.play({ type: 'deliver-all' });
  }

  reboot(member: string): void {
    this.play({ type: 'crash', member });
    this.play({ type: 'restart', member });
  }

  /** Returns a copy of the run as it was after `length` moves. */
  fork(length = this.moves.length): RecordedRun {
    return new RecordedRun(this.#setup, this.moves.slice(0, length));
  }

  /** Replays the moves since the fork, without the clients and the lost entries of earlier ones. */
  replay(): ManualReplay {
    const { cluster } = this.fork(this.#forkedAt);
    for (const member of cluster.members) member.overwritten.clear();
    const { start, steps } = replayOf(cluster, this.moves.slice(this.#forkedAt));
    const trim = (view: ManualView): ManualView => ({
      ...view,
      requests: view.requests.slice(start.requests.length),
      values: {},
    });
    return {
      start: trim(start),
      steps: steps.map((step) => ({ ...step, after: trim(step.after) })),
    };
  }
}
