/** Checks every frame of an attempt at a puzzle, and of its replay with the rule restored. */

import { readFileSync } from 'node:fs';
import { assert, elementAt } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';
import { englishManual } from '#i18n/en/manual.ts';
import { english } from '#i18n/en/page.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import type { ManualReplay, Move } from '#protocol/manual-run.ts';
import { formatMoves } from '#protocol/move-text.ts';
import { possibleMoves } from '#runtime/manual/possible-moves.ts';
import { attemptPuzzle } from '#runtime/puzzles/attempt.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';
import { randomMove } from '#runtime/testing/manual-moves.ts';
import { messageFacts } from '#web/features/manual/drawing/message-text.ts';
import { stepText, viewAt } from '#web/features/manual/drawing/step-text.ts';
import { GOAL_CLAIMS, SETBACK_CLAIMS } from './goal-claims.ts';
import { PICTURE_CLAIMS } from './picture-claims.ts';
import { EFFECT_CLAIMS, FACT_CLAIMS, MOVE_CLAIMS, type SentenceClaims } from './sentence-claims.ts';
import { Witness } from './witness.ts';

const WORDS = { page: english, picture: englishPicture, manual: englishManual };
/** The number of further moves that try to disprove a setback. */
const PROBE_MOVES = 30;
const MOVES_MAX = 40;

export class Findings {
  frames = 0;
  /** The kinds of claim that were checked. */
  readonly kinds = new Set<string>();
  /** The shortest example of each kind of false claim. */
  readonly falseClaims = new Map<string, string>();
  where = (): string => '';

  readonly claim = (isTrue: boolean, kind: string, shown: unknown): void => {
    this.kinds.add(kind);
    if (isTrue) return;
    const example = `${this.where()}: ${JSON.stringify(shown)}`;
    if (example.length < (this.falseClaims.get(kind)?.length ?? Infinity))
      this.falseClaims.set(kind, example);
  };
}

/** Returns sentences that check their own arguments whenever the page uses them. */
function checked<Sentences extends object, Moment>(
  section: string,
  sentences: Sentences,
  claims: SentenceClaims<Sentences, Moment>,
  moment: Moment,
  { claim }: Findings,
): Sentences {
  return new Proxy(sentences, {
    get: (_, key) => {
      // The page reads only keys of the catalog, and passes the arguments that their checks take.
      const check = claims[key as keyof Sentences] as (at: Moment, ...args: unknown[]) => boolean;
      // Each entry of these sections is a text, or a function that returns one.
      const sentence = sentences[key as keyof Sentences] as string | ((...a: unknown[]) => string);
      const say = (...args: unknown[]): string => {
        const text = typeof sentence === 'string' ? sentence : sentence(...args);
        claim(check(moment, ...args), `${section}.${String(key)}`, text);
        return text;
      };
      return typeof sentence === 'string' ? say() : say;
    },
  });
}

function checkFrame(w: Witness, replay: ManualReplay, at: number, findings: Findings): void {
  const view = viewAt(replay, at);
  const { claim } = findings;
  findings.frames++;
  for (const check of Object.values(PICTURE_CLAIMS)) check({ w, view, words: WORDS, claim });
  for (const [position, { message }] of w.cluster.network.waiting.slice(0, 3).entries()) {
    const facts = checked('facts', englishManual.facts, FACT_CLAIMS, { w, message }, findings);
    const words = { ...WORDS, manual: { ...englishManual, facts } };
    messageFacts(elementAt(view.messages, position), view, words);
  }
  if (at === 0) return;
  const clients = view.requests.map(({ client }) => client);
  const moment = { w, clients, move: elementAt(replay.steps, at - 1).move };
  const manual = {
    ...englishManual,
    moves: checked('moves', englishManual.moves, MOVE_CLAIMS, moment, findings),
    effects: checked('effects', englishManual.effects, EFFECT_CLAIMS, moment, findings),
  };
  const text = stepText(replay, at, { ...WORDS, manual }, Infinity);
  claim(!/\. \d/.test(text), 'no sentence starts with a digit', text);
}

function checkReplay(
  w: Witness,
  replay: ManualReplay,
  title: string,
  findings: Findings,
  afterStep?: (at: number) => void,
): void {
  w.previous.actions = w.actions.length;
  findings.where = () => `${title}, at the start`;
  checkFrame(w, replay, 0, findings);
  for (const [at, { move, after }] of replay.steps.entries()) {
    findings.where = () =>
      `${title}, after ${formatMoves(replay.steps.slice(0, at + 1).map((step) => step.move))}`;
    // A win or a defense can cut the last move short.
    const isOver = (): boolean =>
      at === replay.steps.length - 1 && w.cluster.network.handled.length >= after.handled.length;
    assert(w.play(move, isOver), findings.where);
    checkFrame(w, replay, at + 1, findings);
    afterStep?.(at);
  }
}

/** Returns a function that mixes the moves of a known attack with random ones. */
function attacker(
  prng: Prng,
  known: readonly Move[],
): (possible: readonly Move[]) => Move | undefined {
  const planned = [...known];
  const noise = 1 + prng.nextBelow(4);
  return (possible) => {
    if (possible.length === 0) return undefined;
    return (prng.nextBelow(5) < noise ? undefined : planned.shift()) ?? randomMove(prng, possible);
  };
}

export function checkAttempt(
  puzzle: Puzzle,
  moves: readonly Move[],
  prng: Prng,
  findings: Findings,
): void {
  const { claim } = findings;
  const title = puzzle.view.title['en'] ?? '';
  const attempt = attemptPuzzle(puzzle, moves);
  const { defense, setback, goals, isSolved } = attempt;
  if (defense) checkReplay(new Witness(puzzle, true), defense, `${title}, restored`, findings);

  const w = new Witness(puzzle, false);
  let met = puzzle.conditions.map(() => false);
  w.onAction = () => {
    met = puzzle.conditions.map((name, at) => met[at] === true || GOAL_CLAIMS[name](w));
  };
  w.onAction();
  checkReplay(w, attempt, title, findings, (step) => {
    const shown = elementAt(attempt.steps, step).goals;
    claim(
      shown.every((isTicked, at) => !isTicked || met[at] === true),
      'check marks',
      shown,
    );
  });
  claim(isSolved === met.every(Boolean), 'solved', isSolved);
  for (const [at, name] of puzzle.conditions.entries())
    claim(goals[at] === met[at] || (setback !== undefined && !goals[at]), `goal ${name}`, goals);
  if (setback === undefined) return;

  const known = puzzle.view.walkthrough ?? [];
  const next = attacker(prng, known.slice(prng.nextBelow(known.length + 1)));
  const later: Move[] = [];
  const value = 'value' in setback ? setback.value : undefined;
  for (let left = PROBE_MOVES; left > 0; left--) {
    const isTrue = SETBACK_CLAIMS[setback.type](w, value, met.every(Boolean));
    claim(isTrue, `setback ${setback.type}`, isTrue || formatMoves(later));
    const move = next(possibleMoves(w.cluster));
    if (move !== undefined && w.play(move)) later.push(move);
  }
}

function randomAttempt(puzzle: Puzzle, prng: Prng): readonly Move[] {
  const { solution = [], walkthrough = [] } = puzzle.view;
  const next = attacker(prng, prng.nextBelow(2) === 0 ? solution : walkthrough);
  const run = new PuzzleRun(puzzle);
  const moves: Move[] = [];
  for (let left = 1 + prng.nextBelow(MOVES_MAX); left > 0; left--) {
    const move = next(run.possible);
    if (move !== undefined && run.play(move)) moves.push(move);
  }
  return moves;
}

export function loadPuzzle(id: string): Puzzle {
  const file = new URL(`../../../content/puzzles/${id}.puzzle`, import.meta.url);
  const read = readPuzzle(readFileSync(file, 'utf8'));
  assert(read.type === 'ok', () => `${id} is invalid`);
  return read.puzzle;
}

export function checkRandomAttempts(
  puzzle: Puzzle,
  prng: Prng,
  attempts: number,
  findings: Findings,
): void {
  for (let left = attempts; left > 0; left--)
    checkAttempt(puzzle, randomAttempt(puzzle, prng), prng, findings);
}

/** Checks a puzzle's solutions, and a number of random attempts. */
export function checkPuzzle(puzzle: Puzzle, prng: Prng, attempts: number): Findings {
  const findings = new Findings();
  const { solution = [], walkthrough = [] } = puzzle.view;
  for (const moves of new Set([solution, walkthrough])) checkAttempt(puzzle, moves, prng, findings);
  checkRandomAttempts(puzzle, prng, attempts, findings);
  return findings;
}
