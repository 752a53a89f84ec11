/** A puzzle being played: its cluster, and the goals that have been met. */

import type { LessonText } from '#protocol/lesson-text.ts';
import type { ManualSetup, Move } from '#protocol/manual-run.ts';
import type { Damage, PuzzleView } from '#protocol/puzzle.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import type { Reaction } from '#runtime/manual/member.ts';
import { possibleMoves } from '#runtime/manual/possible-moves.ts';
import { CONDITIONS, type ConditionName, type GoalTest } from '#runtime/puzzles/conditions.ts';
import type { MissingRule } from '#runtime/puzzles/missing-rules.ts';

export interface Puzzle {
  readonly view: PuzzleView;
  /** The cluster with the missing rule in place. */
  readonly cluster: ManualSetup;
  readonly setup: readonly Move[];
  readonly allowed: readonly Move['type'][];
  readonly conditions: readonly ConditionName[];
  readonly missing: { readonly rule: MissingRule; readonly defense: LessonText } | undefined;
}

export class PuzzleRun {
  readonly cluster: ManualCluster;
  /** A goal stays met. */
  goals: readonly boolean[] = [];
  /** For the goal that was met last. */
  damage: Damage | undefined;
  /** Each message of a `deliver-all` is one action, and so is every other move. */
  actions = 0;
  readonly #puzzle: Puzzle;
  readonly #tests: readonly GoalTest[];
  readonly #guardedActions: number;

  /** @param guardedActions the number of actions for which the missing rule still holds */
  constructor(puzzle: Puzzle, guardedActions = 0) {
    this.#puzzle = puzzle;
    this.#guardedActions = guardedActions;
    this.cluster = new ManualCluster(puzzle.cluster, puzzle.setup);
    this.cluster.forgetLastMove();
    this.#tests = puzzle.conditions.map((name) => CONDITIONS[name](this.cluster));
    this.#update();
  }

  get isSolved(): boolean {
    return this.goals.every(Boolean);
  }

  get possible(): readonly Move[] {
    return possibleMoves(this.cluster).filter((move) => this.#allows(move));
  }

  /** Like {@link ManualCluster.play}, but stops at the win, so that the picture shows it. */
  play(move: Move, shouldStop?: (reaction: Reaction | undefined) => boolean): boolean {
    if (!this.#allows(move)) return false;
    return this.cluster.play(move, (reaction) => {
      this.actions++;
      this.#update();
      return shouldStop?.(reaction) === true || this.isSolved;
    });
  }

  /** Skips the moves that are not possible. */
  playAll(moves: readonly Move[]): this {
    for (const move of moves) this.play(move);
    return this;
  }

  #allows({ type }: Move): boolean {
    return !this.isSolved && this.#puzzle.allowed.includes(type);
  }

  #update(): void {
    const { cluster, missing } = this.#puzzle;
    this.goals = this.#tests.map((test, at) => {
      if (this.goals[at] === true) return true;
      const damage = test();
      this.damage = damage ?? this.damage;
      return damage !== undefined;
    });
    if (missing !== undefined && this.actions === this.#guardedActions)
      this.cluster.setBroken([...(cluster.broken ?? []), missing.rule.name]);
  }
}
