/** Messages for preparing a lecture: the planner, the printed plan and the speaker notes. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishLecture = defineNamespace('lecture', {
  about:
    'A ready-made lecture of live scenes, with questions for the room. Use a clicker or the arrow keys, and press n to open your speaker notes in a second window.',
  start: 'Start presenting',
  startHere: 'Start here',
  printPlan: 'Plan and questions',
  copyLink: 'Copy link',
  copyQuestions: 'Copy questions',
  columns: { minutes: 'Minutes', scene: 'Scene', actions: 'Actions' },
  total: (minutes: number): string => `Total: ${minutes} minutes`,
  slot: (range: string): string => `Minutes ${range}`,
  plan: 'Lecture plan',
  keys: 'PageDown or → goes forward, and PageUp or ← goes back. Press d to start or end a “What if?” detour, n for speaker notes, q for a QR code, and s for the spotlight. To count hands, press 1, then type each count and press Enter.',
  whatIf: 'What if?',
  feedback: 'Feedback:',
  explanation: 'Explanation:',
  showOfHands: 'Show of hands',
  nextScene: 'Next scene:',
  picture: (step: number): string => `The cluster after step ${step}`,
  drawing: 'Drawing the pictures…',
  planner: {
    title: 'Plan your own lecture',
    about:
      'Choose lessons, examples and your own runs, and put them in order. Times include voting and discussion. This browser keeps every plan that you edit.',
    loading: 'Loading your plans…',
    lesson: 'Lesson to add',
    example: 'Example to add',
    run: 'Run to add',
    addExample: 'Add example',
    addRun: 'Add run',
    allAdded: 'All are in your plan',
    noRuns: 'To add a run of your own, name it in Runs. Its bookmarks become its steps.',
    link: 'Link to an example or a lesson',
    addLink: 'Add link',
    badLink:
      'This is not a link to an example or a lesson. To add a run, open it and name it in Runs.',
    takeRuns:
      'To present on another computer, save your named runs and plans as one file, and open it there. A plan’s link has only the names of its runs.',
    missingRun: (name: string): string =>
      `The run “${name}” is not in this browser. Open its file.`,
    chapter: 'Chapter: ',
    path: 'Path: ',
    choice: (title: string, minutes: number): string => `${title} (${minutes} min in class)`,
    shortPath: 'Core ideas of Raft',
    customize: (title: string): string => `Customize “${title}”`,
    add: 'Add',
    up: (title: string): string => `Move up: ${title}`,
    down: (title: string): string => `Move down: ${title}`,
    remove: (title: string): string => `Remove: ${title}`,
    kept: {
      list: 'Your plans',
      option: (title: string, scenes: number): string =>
        `${title} · ${scenes === 1 ? '1 scene' : `${scenes} scenes`}`,
      editedOnBoth: 'edited on both computers',
      separate: (date: string): string =>
        `This plan was edited on both computers. This version is from ${date}, and the list also has the later one. Delete the one that you do not need.`,
      linked: 'Not saved until you edit or name it',
      new: 'New plan',
      name: 'Plan name (optional)',
      delete: 'Delete',
      confirm: (title: string): string =>
        `Delete the plan “${title}”? Its runs stay. You cannot undo this.`,
      deleteNow: 'Delete plan',
      unsaved:
        'Browser storage is full or blocked, so changes to your plans will be lost when you reload or close this tab. To keep a plan, copy its link.',
    },
    empty: 'Your plan is empty.',
    start: 'Present your plan',
    unknown: (names: string): string =>
      `The link refers to a lecture or lesson that does not exist: “${names}”. Check that the link is complete, or add the missing lessons below.`,
  },
});
