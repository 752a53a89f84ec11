/** English messages for the course UI. Lesson content is in the lesson files. */

export const englishLesson = {
  course: 'Course',
  region: 'Lesson',
  /** Formats the 1-based position of a lesson step. */
  place: (beat: number, beats: number): string => `${beat} of ${beats}`,
  opening: 'Preparing the lesson…',
  watch: 'Watch the cluster.',
  clickMember: 'Click the member on the stage, or press its number.',
  clickEntry: 'Click the entry in the log.',
  doing: 'Your turn. Do it any way you like.',
  reached: 'Done.',
  answers: 'Answers',
  /** Presentation mode. */
  reveal: 'Show what happens',
  hands: (answer: number): string => `Hands for answer ${answer}`,
  link: 'This lesson, from this step',
  linkExplained: 'Whoever opens it starts where you are now.',
  linkQr: 'The link to this lesson as a QR code',
  lost: (keys: string): string =>
    `The cluster is as it should be, but a confirmed value is gone: ${keys}. Start this step again.`,
  again: 'Start again',
  ownWay: (commands: number): string =>
    commands === 1 ? 'Your solution: one command' : `Your solution: ${commands} commands`,
  knownWay: (commands: number): string =>
    commands === 1 ? 'Shortest known: one command' : `Shortest known: ${commands} commands`,
  progress:
    'Your progress stays in this browser. Save it as a file to take it with you; loading a file adds to what is there.',
  saveProgress: 'Save my progress',
  readProgress: 'Load saved progress…',
  /** Printable lesson plans for teachers. */
  paper: 'For class: print the plan',
  sheet: 'For teachers',
  print: 'Print',
  sheetWorking: (done: number, all: number): string =>
    `The cluster is finding the answers: ${done} of ${all} lessons.`,
  sheetAbout:
    'Open the lesson, then press w to present it. A question waits until you show what happens: count the hands first. The times include reading and talking.',
  minutes: (minutes: number): string => `about ${minutes} min`,
  beliefOf: 'The misconception it corrects:',
  kinds: { see: 'See', predict: 'Ask', do: 'Do', understand: 'Sum up' },
  clickOn: (what: string): string => `Click: ${what}`,
  way: 'One way:',
  right: 'This is what happened.',
  wrong: 'This did not happen.',
  chosen: (what: string): string => `You chose ${what}.`,
  was: (what: string): string => `It was ${what}.`,
  entry: (index: string): string => `entry ${index}`,
  hint: 'A hint',
  showWay: 'Show me',
  moment: 'See the moment',
  isAnew: 'Your cluster took a different path, so the lesson continues in its own.',
  next: 'Next',
  end: 'End the lesson',
  nextLesson: (title: string): string => `Next: ${title}`,
  all: 'All lessons',
  allScenarios: 'All scenarios',
  defects: {
    title: 'etcd defects and surprises',
    about:
      'Each was reported to etcd, and is played here by the engine: what you see, why, which release fixed it, and what to do. The link opens it at the key moment.',
    all: 'All defects and surprises',
    issue: (number: string): string => `etcd issue ${number}`,
  },
  heard: 'Answers that clients got',
  listing: 'Loading the list…',
  quiz: 'quiz',
  /** Formats the number of quiz questions answered correctly on the first try. */
  score: (right: number, questions: number): string =>
    right === questions
      ? `All ${questions} right on the first try.`
      : `${right} of ${questions} right on the first try.`,
  known: 'Right on the first try',
  lookAgain: 'Worth another look',
  unasked: 'Not answered yet',
  leave: 'Leave the lesson, keep the cluster',
  keep: 'Keep this cluster',
  invitation: 'New here? Lesson 1 takes five minutes.',
  begin: 'Begin lesson 1',
  decline: 'Not now',
  goOn: (number: string): string => `Back to lesson ${number}`,
  about:
    'Each lesson takes about five minutes, on a real cluster. It asks before it explains, and the cluster has the answer.',
  done: 'done',
  begun: 'started',
  open: 'Begin',
  resume: 'Continue',
};
