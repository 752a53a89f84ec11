/** Reads a puzzle file, and checks it by playing it. See docs/reference/puzzle-format.md. */

import type { ManualSetup, Move } from '#protocol/manual-run.ts';
import {
  formatMove,
  MEMBER_MOVES,
  MESSAGE_MOVES,
  PAIR_MOVES,
  parseMove,
} from '#protocol/move-text.ts';
import { PUZZLE_MOVES_MAX, type PuzzleError } from '#protocol/puzzle.ts';
import { RULE_BROKEN_BY } from '#protocol/raft-rules.ts';
import { parseDirectives, type Directive } from '#runtime/lessons/directive-lines.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import { CONDITION_NAMES, type ConditionName } from '#runtime/puzzles/conditions.ts';
import { MISSING_RULES, PLACEHOLDER } from '#runtime/puzzles/missing-rules.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';

export const PUZZLE_KEYWORDS = [
  'puzzle',
  'language',
  'lessons',
  'members',
  'break',
  'no-op',
  'max-append-entries',
  'setup',
  'allow',
  'intro',
  'goal',
  'when',
  'hint',
  'defense',
  'explanation',
  'solution',
  'walkthrough',
] as const;
type Keyword = (typeof PUZZLE_KEYWORDS)[number];
type Line = Directive<Keyword>;
type Lines = readonly Line[];

const MOVE_TYPES = ['deliver-all', ...MESSAGE_MOVES, ...MEMBER_MOVES, ...PAIR_MOVES] as const;
const MEMBERS_MAX = 5;

class Mistake extends Error {
  readonly line: number;

  constructor(at: Line | undefined, message: string) {
    super(message);
    this.line = at?.line ?? 1;
  }
}

const all = (lines: Lines, word: Keyword): Lines => lines.filter((line) => line.word === word);

function optional(lines: Lines, word: Keyword): Line | undefined {
  const [first, second] = all(lines, word);
  if (second !== undefined) throw new Mistake(second, `${word}: can appear only once`);
  return first;
}

function required(lines: Lines, word: Keyword): Line {
  const line = optional(lines, word);
  if (line === undefined) throw new Mistake(lines[0], `${word}: is missing`);
  return line;
}

function atLeastOne(lines: Lines, word: Keyword): Lines {
  const found = all(lines, word);
  if (found.length === 0) throw new Mistake(lines[0], `${word}: is missing`);
  return found;
}

/** Splits the lines of a keyword at their commas. */
const items = (lines: Lines, word: Keyword): Lines =>
  all(lines, word).flatMap((line) =>
    line.value.split(',').map((value) => ({ ...line, value: value.trim() })),
  );

function lookUp<T>(line: Line, choices: Iterable<readonly [string, T]>): T {
  const known = new Map(choices);
  const found = known.get(line.value);
  if (found !== undefined) return found;
  throw new Mistake(
    line,
    `${line.word}: "${line.value}" is not one of ${[...known.keys()].join(', ')}`,
  );
}

function count(line: Line, min: number, max: number): number {
  const value = Number(line.value);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new Mistake(line, `${line.word}: needs a whole number from ${min} to ${max}`);
}

function readCluster(lines: Lines): ManualSetup {
  const members = optional(lines, 'members');
  const noOp = optional(lines, 'no-op');
  const entries = optional(lines, 'max-append-entries');
  const hasNoOp = noOp === undefined || lookUp(noOp, Object.entries({ on: true, off: false }));
  return {
    members: members === undefined ? 3 : count(members, 2, MEMBERS_MAX),
    broken: hasNoOp ? [] : ['no-empty-entry'],
    ...(entries && { maxAppendEntries: count(entries, 1, PUZZLE_MOVES_MAX) }),
  };
}

function readMissing(lines: Lines): Puzzle['missing'] {
  const line = optional(lines, 'break');
  if (line === undefined) {
    const unused = optional(lines, 'defense');
    if (unused !== undefined) throw new Mistake(unused, 'defense: needs a break: line');
    return undefined;
  }
  const rule = lookUp(
    line,
    MISSING_RULES.map((each) => [each.name, each] as const),
  );
  const defense = required(lines, 'defense');
  const known = Object.keys(rule.facts).map((name) => [`{${name}}`, name] as const);
  for (const [value] of Object.values(defense.text).join('\n').matchAll(PLACEHOLDER))
    lookUp({ ...defense, value }, known);
  return { rule, defense: defense.text };
}

function readConditions(lines: Lines): readonly ConditionName[] {
  for (const [at, line] of lines.entries()) {
    if (line.word === 'goal' && lines[at + 1]?.word !== 'when')
      throw new Mistake(line, 'goal: needs a when: line after it');
    if (line.word === 'when' && lines[at - 1]?.word !== 'goal')
      throw new Mistake(line, 'when: needs a goal: line before it');
  }
  const known = CONDITION_NAMES.map((name) => [name, name] as const);
  return all(lines, 'when').map((line) => lookUp(line, known));
}

function readAllowed(lines: Lines): Puzzle['allowed'] {
  const known = MOVE_TYPES.map((type) => [type, type] as const);
  const listed = items(lines, 'allow').map((item) => lookUp(item, known));
  return listed.length === 0 ? MOVE_TYPES : ['deliver', 'deliver-all', ...listed];
}

function playMoves(moves: Lines, run: ManualCluster | PuzzleRun): readonly Move[] {
  return moves.map((item, at) => {
    const fail = (problem: string): Mistake => new Mistake(item, `${item.word}: ${problem}`);
    const move = parseMove(item.value);
    if (at >= PUZZLE_MOVES_MAX) throw fail(`has more than ${PUZZLE_MOVES_MAX} moves`);
    if (move === undefined)
      throw fail(`"${item.value}" is not a move, such as "timeout S1" or "deliver vote S1 S2"`);
    const name = `move ${at + 1} (${formatMove(move)})`;
    if (run instanceof PuzzleRun && run.isSolved) throw fail(`${name} comes after the win`);
    if (!run.play(move)) throw fail(`${name} is not possible or not allowed at that point`);
    return move;
  });
}

function readSolution(lines: Lines, word: Keyword, puzzle: Puzzle): readonly Move[] | undefined {
  const run = new PuzzleRun(puzzle);
  if (run.isSolved) throw new Mistake(all(lines, 'goal')[0], 'the setup already meets every goal');
  const last = all(lines, word).at(-1);
  if (last === undefined) return undefined;
  const moves = playMoves(items(lines, word), run);
  if (!run.isSolved)
    throw new Mistake(last, `${word}: does not meet goal ${run.goals.indexOf(false) + 1}`);
  if (puzzle.missing !== undefined && new PuzzleRun(puzzle, Infinity).playAll(moves).isSolved)
    throw new Mistake(last, `${word}: also wins with the rule restored, so break: is not needed`);
  return moves;
}

function buildPuzzle(lines: Lines): Puzzle {
  if (lines[0]?.word !== 'puzzle')
    throw new Mistake(lines[0], 'a puzzle starts with puzzle: TITLE');
  const cluster = readCluster(lines);
  const missing = readMissing(lines);
  const puzzle: Puzzle = {
    cluster,
    missing,
    setup: playMoves(items(lines, 'setup'), new ManualCluster(cluster)),
    allowed: readAllowed(lines),
    conditions: readConditions(lines),
    view: {
      title: required(lines, 'puzzle').text,
      intro: required(lines, 'intro').text,
      missingRule: missing && RULE_BROKEN_BY[missing.rule.name],
      goals: atLeastOne(lines, 'goal').map(({ text }) => text),
      hints: all(lines, 'hint').map(({ text }) => text),
      explanation: atLeastOne(lines, 'explanation').map(({ text }) => text),
      lessons: items(lines, 'lessons').map(({ value }) => value),
      solution: undefined,
      walkthrough: undefined,
    },
  };
  const solution = readSolution(lines, 'solution', puzzle);
  const walkthrough = readSolution(lines, 'walkthrough', puzzle) ?? solution;
  return { ...puzzle, view: { ...puzzle.view, solution, walkthrough } };
}

export function readPuzzle(
  text: string,
): { readonly type: 'ok'; readonly puzzle: Puzzle } | PuzzleError {
  const parsed = parseDirectives(text, {
    noun: 'puzzle',
    keywords: PUZZLE_KEYWORDS,
    skipOther: (lines, at) =>
      /^\s*(?:#|$)/.test(lines[at] ?? '')
        ? at
        : { type: 'error', line: at + 1, message: 'expected "keyword: value" or a # comment' },
  });
  if (parsed.type === 'error') return parsed;
  try {
    return { type: 'ok', puzzle: buildPuzzle(parsed.said) };
  } catch (error) {
    if (error instanceof Mistake)
      return { type: 'error', line: error.line, message: error.message };
    throw error;
  }
}
