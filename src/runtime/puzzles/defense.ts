/** Replays a winning attack with the missing rule restored, up to the moment that defeats it. */

import { assertDefined } from '#base/assert.ts';
import type { ManualStep, Move } from '#protocol/manual-run.ts';
import type { Defense } from '#protocol/puzzle.ts';
import { viewOf } from '#runtime/manual/view.ts';
import { PLACEHOLDER, type MissingRule } from '#runtime/puzzles/missing-rules.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';

/**
 * Finds an action such that the attack wins if the rule is removed just before it, and fails if the
 * rule is removed just after. The rule must act there, and not in a way that the attack survives.
 * The first place where the rule acts would not do, because it is often harmless.
 * @returns its 1-based number, or undefined if the attack also works on correct Raft
 */
function decisiveAction(puzzle: Puzzle, moves: readonly Move[]): number | undefined {
  const correct = new PuzzleRun(puzzle, Infinity).playAll(moves);
  if (correct.isSolved) return undefined;
  let [wins, fails] = [0, correct.actions];
  while (fails - wins > 1) {
    const middle = Math.floor((wins + fails) / 2);
    if (new PuzzleRun(puzzle, middle).playAll(moves).isSolved) wins = middle;
    else fails = middle;
  }
  return fails;
}

/** Returns the action in which the effect of a decisive one shows, on the same member and term. */
function visibleAction(
  puzzle: Puzzle,
  moves: readonly Move[],
  { showsIn }: MissingRule,
  decisive: number,
): number {
  if (showsIn === undefined) return decisive;
  const run = new PuzzleRun(puzzle, Infinity);
  let defender: string | undefined;
  let shown: number | undefined;
  for (const move of moves)
    run.play(move, (reaction) => {
      if (reaction === undefined) return false;
      const actor = `${reaction.member.name} ${reaction.member.term}`;
      if (run.actions === decisive) defender = actor;
      if (actor === defender && showsIn(reaction)) shown ??= run.actions;
      return false;
    });
  return shown ?? decisive;
}

/** Returns the first action that has the same facts as a decisive one. */
function firstAction(
  puzzle: Puzzle,
  moves: readonly Move[],
  { facts }: MissingRule,
  decisive: number,
): number {
  const run = new PuzzleRun(puzzle, Infinity);
  const seen: (string | undefined)[] = [];
  for (const move of moves)
    run.play(move, (reaction) => {
      seen.push(
        reaction &&
          Object.values(facts)
            .map((fact) => fact(reaction))
            .join(),
      );
      return false;
    });
  return seen.indexOf(seen[decisive - 1]) + 1;
}

/** @param moves must solve the puzzle */
export function defenseOf(puzzle: Puzzle, moves: readonly Move[]): Defense | undefined {
  if (puzzle.missing === undefined) return undefined;
  const { rule, defense } = puzzle.missing;
  const decisive = decisiveAction(puzzle, moves);
  if (decisive === undefined) return undefined;
  const last = (rule.isRepeated ? firstAction : visibleAction)(puzzle, moves, rule, decisive);

  const run = new PuzzleRun(puzzle, Infinity);
  const start = viewOf(run.cluster);
  const steps: ManualStep[] = [];
  const isOver = (): boolean => run.actions === last;
  for (const move of moves)
    if (!isOver() && run.play(move, isOver)) steps.push({ move, after: viewOf(run.cluster) });

  const reaction = assertDefined(run.cluster.reactions.at(-1), 'defender');
  const fact = (_: string, name: string): string =>
    String(assertDefined(rule.facts[name]?.(reaction), `${name} of ${rule.name}`));
  const text = Object.fromEntries(
    Object.entries(defense).map(([language, each]) => [language, each.replace(PLACEHOLDER, fact)]),
  );
  return { start, steps, member: reaction.member.name, text };
}
