/** English messages for the Break Raft puzzles. The puzzles' own texts are in `content`. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

const moves = (count: number): string => (count === 1 ? '1 move' : `${count} moves`);

export const englishPuzzles = defineNamespace('puzzles', {
  title: 'Break Raft',
  about:
    'You control the network, the timers and the crashes. Find the attack that a missing rule allows, then watch that rule defeat it.',
  without: (rule: string): string => `Missing rule: ${rule}`,
  complete: 'No rule is missing',
  sandbox: 'Sandbox',
  solvedIn: (count: number): string => `Solved in ${moves(count)}`,
  started: 'In progress',
  bestKnown: (count: number): string => `Best known: ${count}`,
  ownBest: (count: number): string => `Your best: ${count}`,
  length: moves,
  openFile: 'Open a puzzle file…',
  writeOne: 'Write your own puzzle',
  position: (number: number, count: number): string => `Puzzle ${number} of ${count}`,
  fromFile: 'From a file, so moves are not saved',
  prompt: 'Time is paused. Choose a member or a message to make a move.',
  idle: (leader: string): string => `${leader} retries only when you send heartbeats.`,
  undo: 'Undo',
  startOver: 'Start over',
  lacks: 'This Raft lacks one rule:',
  restored: 'The rule is restored:',
  goal: 'Your goal',
  met: 'Done:',
  open: 'To do:',
  hint: (number: number, count: number): string => `Hint ${number} of ${count}`,
  showSolution: 'Show the solution',
  hintsFromStart: 'Hints describe the starting position.',
  solution: 'The solution, from the starting position. Your own moves are kept.',
  solutionMoves: 'The solution’s moves',
  backToAttempt: 'Back to your attempt',
  setbacks: {
    committed: (value: string): string =>
      `x=${value} is committed now, so it can never be overwritten.`,
    everywhere: (value: string): string =>
      `Every member has x=${value} now, so no leader can lack it.`,
    gone: (value: string): string => `No log has x=${value} now, so it can never be committed.`,
  },
  newWrite: 'Undo, or try again with a new write.',
  tooFewVoters:
    'Every member knows of a removal now, so all majorities overlap. The goal can no longer be reached.',
  undoSetback: (number: number): string => `Undo from move ${number}`,
  showExplanation: 'Why can’t it be broken?',
  lesson: 'Lesson: ',
  yourMoves: (count: number): string => `Your moves: ${count}`,
  replayed: 'Replayed moves',
  applied: 'Rules applied in this move',
  noMoves: 'Try anything. You can undo every move.',
  broken: 'You broke Raft!',
  solved: 'Solved!',
  matched: 'No shorter solution is known.',
  beaten: 'That beats the best known solution!',
  shorter: (count: number): string => `It can be done in ${count}.`,
  defend: 'Replay with the rule restored',
  defending: 'Your moves against correct Raft, up to the one that the rule defeats.',
  defeated: 'The replay stops here. With the rule, your moves no longer reach the goal.',
  skip: 'Skip to the decisive move',
  backToAttack: 'Back to the attack',
  next: 'Next puzzle',
  all: 'All puzzles',
  share: 'Copy solution link',
  shared: 'You are watching a shared solution. It does not affect your progress.',
  tryIt: 'Try it yourself',
  errors: {
    unknown: (id: string): string => `There is no puzzle named “${id}”. Choose one below.`,
    file: (name: string, line: number, message: string): string =>
      `Cannot open ${name}. Line ${line}: ${message}`,
    unreadable: (name: string): string =>
      `Cannot open ${name}. A puzzle must be a text file of at most 1 MB, saved as UTF-8.`,
    link: 'The moves in this link do not solve the puzzle. It may be damaged or cut short, so ask for it again. Your own attempt is shown instead.',
    move: (number: number): string =>
      `Saved move ${number} is not possible in this puzzle, so your attempt stops before it.`,
    limit: 'No more moves are possible. Undo a move, or start over.',
  },
});
