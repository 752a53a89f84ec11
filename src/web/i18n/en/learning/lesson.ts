/** English messages for the course UI. Lesson content is in the lesson files. */

export const englishLesson = {
  region: 'Lesson',
  /** Formats the 1-based position of a lesson step. */
  place: (beat: number, beats: number): string => `${beat} of ${beats}`,
  opening: 'Preparing the lesson…',
  watch: 'Watch the cluster.',
  clickMember: 'Click the member in the cluster view, or press its number.',
  clickEntry: 'Click the entry in the log.',
  doing: 'Your turn. Use any method you like.',
  reached: 'Done.',
  answers: 'Answers',
  /** Presentation mode. */
  reveal: 'Reveal result',
  hands: (answer: number): string => `Votes for answer ${answer}`,
  link: 'Link to this step',
  linkExplained: 'The link opens the lesson at the current step.',
  linkQr: 'QR code for this lesson',
  lost: (keys: string): string =>
    `The cluster reached the goal, but an acknowledged write was lost: ${keys}. Retry this step.`,
  again: 'Retry step',
  ownWay: (commands: number): string =>
    commands === 1 ? 'Your solution: one command' : `Your solution: ${commands} commands`,
  knownWay: (commands: number): string =>
    commands === 1 ? 'Shortest known: one command' : `Shortest known: ${commands} commands`,
  /** Printable lesson plans for teachers. */
  paper: 'Print lesson plan',
  sheet: 'For teachers',
  print: 'Print',
  sheetWorking: (done: number, all: number): string =>
    `Computing answers: ${done} of ${all} lessons.`,
  sheetAbout:
    'Open the lesson, then press w to present it. Each question waits for you to reveal the result, so you can take a show of hands first. Times include reading and discussion.',
  minutes: (minutes: number): string => `about ${minutes} min`,
  beliefOf: 'Misconception addressed:',
  kinds: { see: 'Observe', predict: 'Predict', do: 'Practice', understand: 'Summarize' },
  clickOn: (what: string): string => `Click: ${what}`,
  way: 'Sample solution:',
  right: 'Correct.',
  wrong: 'Not quite.',
  chosen: (what: string): string => `You chose ${what}.`,
  was: (what: string): string => `The answer is ${what}.`,
  entry: (index: string): string => `entry ${index}`,
  hint: 'Show hint',
  showWay: 'Show solution',
  moment: (seconds: string): string => `Go to the key event at ${seconds} s`,
  isAnew: 'Your cluster took a different path, so the lesson continues with a fresh cluster.',
  next: 'Next',
  end: 'Finish lesson',
  nextLesson: (title: string): string => `Next: ${title}`,
  all: 'All lessons',
  allExamples: 'All examples',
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
  leave: 'Exit lesson and keep cluster',
  keep: 'Keep this cluster',
};
