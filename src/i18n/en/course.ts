/** English messages for the Course page. The titles are in `content`. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishCourse = defineNamespace('course', {
  title: 'Learn Raft and etcd by breaking them',
  about: 'Short lessons on a simulated cluster. Predict what will happen, try it, and see why.',
  start: (title: string): string => `Start: ${title}`,
  resume: (title: string): string => `Continue: ${title}`,
  review: (title: string): string => `Review: ${title}`,
  activities: {
    puzzles: { title: 'Break Raft', about: 'Puzzles: one rule is missing, and you attack.' },
    rules: { title: 'The rule card', about: 'The whole algorithm on one printable page.' },
    practice: { title: 'Exam practice', about: 'Endless problems that adapt to your level.' },
  },
  paths: 'Your path',
  lessons: (count: number): string => `${count} lessons`,
  duration: (minutes: number): string =>
    minutes < 100 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`,
  timeLeft: (duration: string): string => `${duration} left`,
  finished: (done: number, all: number): string => `${done} of ${all} done`,
  atStep: (step: number, steps: number): string => `step ${step} of ${steps}`,
  started: 'started',
  done: 'done',
  onPath: (number: number): string => `, lesson ${number} on your path`,
  showAll: (count: number): string => `Show all ${count} lessons`,
  showPath: 'Show only your path',
  more: 'More in this course',
  practice: 'Practice: be a Raft member',
  finalQuiz: 'Final quiz',
  buildRaft: 'Build Raft: write it yourself',
  back: 'Back to the course',
  unknownPart: (path: string): string => `The course has no page named “${path}”.`,
  whatNext: 'What to do next',
  recap: { title: 'Recap: your rule card', about: 'The rules that you have learned, on one page.' },
  endOfPath: (title: string): string => `This is the end of “${title}”.`,
  examples: {
    title: 'Explore the examples',
    about: 'Replay real etcd bugs, and see what each rule of Raft prevents.',
  },
  progress:
    'Your progress is stored in this browser. Save it to a file to use it elsewhere. Loading a file merges it with your current progress.',
  unsaved:
    'This browser’s storage is full or blocked, so your new progress exists only in this tab. Save it to a file before you close the tab.',
  saveProgress: 'Save progress',
  loadProgress: 'Load saved progress…',
  glossary: {
    title: 'Glossary',
    about: 'The Raft, etcd and Kubernetes terms that the course uses.',
    search: 'Find a term',
    count: (count: number): string => (count === 1 ? '1 term' : `${count} terms`),
    lesson: 'Lesson: ',
  },
  teachers: {
    title: 'For teachers',
    about: 'Give a ready-made lecture, plan your own, or send your students a link.',
    present: {
      title: 'Present a single lesson',
      about:
        'Open a lesson and click Present. Everything is enlarged, and each question waits while you count a show of hands. Click Share for a link and a QR code.',
      guide: 'Guide: Teach a class',
    },
    position: {
      title: 'Start from your own example',
      about:
        'Enter the logs, terms and leader from your slides, or use Figure 7 of the Raft paper. Then present that cluster or share it.',
      open: 'Set up a position',
    },
    worksheet: {
      title: 'Set homework or an exam',
      about:
        'Generate problems on elections, safe entries, replies and log repair, with a separate answer key.',
      open: 'Print a worksheet',
    },
    write: {
      title: 'Write your own lesson',
      about:
        'A lesson is a text file of commands and questions. To run it, open it or drop it on this page.',
      openFile: 'Open a lesson file…',
      guide: 'Guide: Write a lesson',
    },
    progress: {
      title: 'Progress files',
      about: 'Students need no account, and the site does not collect their answers.',
    },
  },
});
