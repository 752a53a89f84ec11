/** English messages for the lesson player. Lesson content is in the lesson files. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishPlayer = defineNamespace('player', {
  /** Formats the 1-based position of a lesson step. */
  position: (step: number, steps: number): string => `Step ${step} of ${steps}`,
  shortPosition: (step: number, steps: number): string => `${step} of ${steps}`,
  allLessons: 'All lessons',
  allExamples: 'All examples',
  spokenPosition: (step: number, steps: number): string => `Step ${step} of ${steps}.`,
  region: 'Lesson',
  kinds: { see: 'Observe', predict: 'Predict', do: 'Practice', understand: 'Summary' },
  back: 'Back',
  replay: 'Replay',
  animation: {
    title: 'Animation',
    play: 'Play',
    pause: 'Pause',
    playNow: 'Play now',
    position: 'Position',
    slow: 'Slow',
  },
  skip: 'Skip',
  nextLesson: 'Next lesson',
  finish: 'Finish',
  upNext: 'Up next:',
  continueInPlayground: 'Continue in the playground',
  openInPlayground: 'Open in the playground',
  more: 'More',
  moreChoices: (count: number): string => (count === 1 ? '1 more choice' : `${count} more choices`),
  watch: 'Watch what happens…',
  click: {
    member: 'Choose a member in the picture.',
    entry: 'Choose an entry in the log.',
  },
  right: 'Correct.',
  wrong: 'Not quite.',
  correctAnswer: 'Correct answer:',
  wrongAnswer: 'Wrong answer:',
  yourAnswer: 'your answer',
  otherAnswers: (count: number): string =>
    count === 1 ? 'Why the other answer is wrong' : 'Why the other answers are wrong',
  source: 'Source:',
  actions: 'Actions',
  used: 'Done:',
  wrongAction: 'Wrong action:',
  turns: (turns: readonly number[]): string => `Action ${turns.join(', ')}`,
  hint: 'Hint',
  showSolution: 'Show solution',
  typeCommand: 'Type a command',
  command: 'Command',
  run: 'Run',
  tryAgain: 'Try again',
  feedback: {
    progress: 'Good. The task needs another action.',
    unmet: 'That did not complete the task. Try something else, or press Replay to start over.',
    mistake: 'Raft would have decided differently.',
    stalled: 'Your decisions were safe, but the cluster has stopped making progress.',
    refused: 'The command was not run:',
    excessive:
      'That command does too much work for a lesson, so it was not run. Try a shorter one, or choose an action.',
    endless: 'That command does not finish in time. Try one that does, or choose an action.',
  },
  notes: 'In real etcd',
  copy: 'Copy',
  copied: 'Copied',
  ownWords: 'Your explanation (not saved or graded)',
  compare: 'Compare with a sample answer',
  keysTitle: 'Shortcuts in a lesson',
  keys: {
    notes: 'Open the speaker notes of a lecture',
    choose: 'Choose an answer or an action',
    next: 'Next step, or try again after a mistake',
    forward: 'Skip to the result, then go to the next step',
    back: 'Previous step',
    pause: 'Play or pause the animation',
    replay: 'Replay the step',
  },
  /** Formats an action's 1-based position in a task's solution. */
  move: (order: number): string => `Move ${order}:`,
  outOfOrder: 'If chosen too early:',
  sheetLabels: { hint: 'Hint:', sampleAnswer: 'Sample answer:', note: 'In real etcd:' },
  sheetAbout:
    'Open the lesson, then press w to present it. Each question waits for you to reveal the result, so you can take a show of hands first. Times include reading and discussion.',
  doing: 'Your turn. Use any method you like.',
  reached: 'Done.',
  answers: 'Answers',
  /** Presentation mode. */
  reveal: 'Reveal result',
  hands: (answer: number): string => `Votes for answer ${answer}`,
  lost: (keys: string): string =>
    `The cluster reached the goal, but an acknowledged write was lost: ${keys}. Retry this step.`,
  ownWay: (commands: number): string =>
    commands === 1 ? 'Your solution: one command' : `Your solution: ${commands} commands`,
  knownWay: (commands: number): string =>
    commands === 1 ? 'Shortest known: one command' : `Shortest known: ${commands} commands`,
  lecture: {
    position: (scene: number, count: number): string => `Scene ${scene} of ${count}`,
    end: 'The end',
    notes: 'Speaker notes',
    blocked: 'Allow pop-ups to see your notes.',
  },
  sheet: 'For teachers',
  print: 'Print',
  sheetWorking: (done: number, all: number): string =>
    `Computing answers: ${done} of ${all} lessons.`,
  minutes: (minutes: number): string => `about ${minutes} min`,
  beliefOf: 'Misconception addressed:',
  clickOn: (what: string): string => `Click: ${what}`,
  way: 'Sample solution:',
  chosen: (what: string): string => `You chose ${what}.`,
  was: (what: string): string => `The answer is ${what}.`,
  entry: (index: string): string => `entry ${index}`,
  moment: (seconds: string): string => `Go to the key event at ${seconds} s`,
  isAnew: 'You took a different route, so the lesson has switched back to its own cluster.',
  next: 'Next',
  issue: (number: string): string => `etcd issue ${number}`,
  heard: 'Client responses',
  /** Formats the number of quiz questions answered correctly on the first try. */
  score: (right: number, questions: number): string =>
    right === questions
      ? `All ${questions} correct on the first try.`
      : `${right} of ${questions} correct on the first try.`,
  known: 'Correct on the first try',
  lookAgain: 'Needs review',
  unasked: 'Not answered yet',
});
