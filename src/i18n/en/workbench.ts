/** English messages for the Build Raft page's toolbar, editor and Tests panel. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import { blame } from '#i18n/en/build-raft/blame.ts';

export const englishWorkbench = defineNamespace('workbench', {
  steps: {
    title: 'Steps',
    names: {
      1: 'Elections',
      2: 'Replication',
      3: 'Safety',
      4: 'Crashes',
      5: 'Clients',
      6: 'Snapshots',
      7: 'Efficiency',
      disk: 'Manual disk',
    },
    heading: (step: number, name: string): string => `Step ${step}: ${name}`,
    passed: 'passed',
    brief: 'What this step asks for',
  },
  runTests: 'Run tests',
  runLive: 'Run in the playground',
  cancel: 'Cancel',
  editor: {
    tabs: 'Code and reference',
    api: 'API',
    figure2: 'Figure 2',
    label: 'Your code, raft.ts. Press Escape and then Tab to leave the editor.',
    apiLabel: 'The API, read-only',
    leave: 'Esc, then Tab leaves the editor',
    saved: 'Saved in this browser',
    notSaved: 'Not saved',
    problem: (line: number, detail: string): string => `Line ${line}: ${detail}`,
    warning: (line: number, detail: string, count: number): string =>
      `${count === 1 ? 'Warning' : `${count} warnings, the first`} on line ${line}: ${detail}`,
    format: 'Format',
    noTypes: 'No type checks. Retry',
    noTypesReason: 'The type checker could not be loaded, but you can still run the tests.',
    /** Translations of CodeMirror's own English phrases. */
    phrases: {},
  },
  /** Translations of the API's comments, by names such as `Context.send`. */
  apiDocs: {},
  file: {
    menu: 'File',
    download: 'Download raft.ts',
    upload: 'Upload a file…',
    openFailure: 'Open a saved failure…',
    share: 'Share as a link',
    useReference: 'Use the reference solution for the earlier steps…',
    useSolution: 'Use the reference solution for this step…',
    reset: 'Start over…',
    restore: 'Restore the previous code',
    restoreOlder: (age: number, lines: number): string =>
      `Restore older version ${age} (${lines === 1 ? '1 line' : `${lines} lines`})`,
  },
  replace: {
    title: 'Replace your code?',
    withFile: (name: string): string => `The editor will show the contents of ${name} instead.`,
    withReference: (step: number | 'disk'): string =>
      `The editor will show the reference solution for the earlier steps, with comments that mark the work of ${step === 'disk' ? 'the manual disk' : `step ${step}`}.`,
    withSolution: 'The editor will show the complete reference solution for this step.',
    withSkeleton: 'The editor will show the skeleton of step 1 instead.',
    withCopy: 'This shared copy will take the place of your own saved code.',
    undoable: 'You can undo this with “Restore the previous code” in the File menu.',
    unedited:
      'The current code has no edits of yours, so it needs no backup. Existing backups stay in the File menu.',
    full: (count: number): string =>
      `Only ${count} backups are kept, so this deletes the oldest one. To keep it, cancel, then restore and download it.`,
    confirm: 'Replace the code',
    done: 'The code was replaced.',
    undo: 'Undo',
  },
  notices: {
    dismiss: 'Dismiss',
    unsaved:
      'This browser’s storage is full or blocked, so your changes exist only in this tab. Download your code before you close it.',
    linkCopied: 'The link is copied. Anyone who has it can read this version of your code.',
    linkReady: 'Copy this link. Anyone who has it can read this version of your code.',
    linkHasFailure: 'It also includes the failure.',
    badFailure: {
      'not-a-failure': (name: string): string =>
        `${name} is not a saved failure. Create one with check-raft --save-failure.`,
      'newer-version': (name: string): string =>
        `${name} was saved by a newer release. Reload the page to update it, and try again.`,
      damaged: (name: string): string =>
        `${name} is damaged, or comes from a different release. Save the failure again.`,
      'too-large': (name: string): string =>
        `${name} is too large to be a saved failure. Choose the file from check-raft --save-failure.`,
    },
    link: 'Link to your code',
    tooLongForLink: 'This code is too long for a link. Download it and send the file instead.',
    wrongType: (name: string): string =>
      `${name} is not a TypeScript or JavaScript file. Choose a .ts or .js file.`,
    tooLarge: (name: string, kib: number): string =>
      `${name} is larger than ${kib} KiB. Choose the file that contains only your solution.`,
    unreadable: (name: string): string =>
      `${name} could not be read as text. Save it as UTF-8 and try again.`,
  },
  shared: {
    title: 'Shared copy',
    explained:
      'This code came from a link. It runs in a sandbox, and only when you run it. Changes here are not saved, and your own code is untouched.',
    fromFile:
      'This failure and its code came from a file. Changes here are not saved, and your own code is untouched.',
    withoutSource:
      'This file contains a failure without its source code. Your own code is untouched.',
    fileClosed: 'Reloading the page closed the failure file, so your own code is shown.',
    reproduce: 'Reproduce the shared failure',
    back: 'Back to my code',
    keep: 'Use as my code…',
    damaged:
      'The link is incomplete or damaged, so your own code is shown. Ask the sender for a new link.',
    tooLarge:
      'The code in the link is too large, so your own code is shown. Ask the sender for the file.',
  },
  /** Translations of the sandbox's errors. See `translate-problem.ts`. */
  problems: {},
  blame,
  tests: {
    title: 'Tests',
    empty: (step: number): string =>
      step === 1
        ? 'Fill in the parts marked TODO, then run the tests. If your code breaks a rule of Raft, you can replay the failure.'
        : `Run the tests to check steps 1 to ${step}.`,
    emptyDisk: 'Run the tests to check steps 1 to 4 with the manual disk.',
    canceled: 'The tests were canceled.',
    starting: 'Loading your code…',
    testing: (done: number, planned: number): string => `Testing: ${done} of ${planned} runs`,
    shrinking: 'Found a failure. Reducing it to a short run…',
    progress: 'Test progress',
    summary: (passed: number, failed: number, seconds: string): string =>
      `${passed} passed${failed > 0 ? `, ${failed} failed` : ''} · ${seconds} s`,
    savedFailure: 'Saved failure',
    notRun: 'The tests could not run',
    outdated: 'Outdated: the code has changed. Run the tests again.',
    runs: (count: number): string => (count === 1 ? '1 run' : `${count} runs`),
    passedList: 'Passed tests',
    rule: (statement: string, name: string, section: string | undefined): string =>
      `Rule broken: ${statement} (${name}${section === undefined ? '' : `, ${section}`})`,
    foundBy: (step: number, test: string, seed: number): string =>
      `Step ${step}, test “${test}”, seed ${seed}.`,
    reduced: (before: number, after: number): string =>
      `Reduced from ${before} events to ${after}.`,
    omitted: (shown: number, all: number): string =>
      `The replay shows ${shown} of the run’s ${all} events, and leaves out the middle.`,
    variables: (names: string): string =>
      `Handlers changed these top-level variables, which all members share: ${names}. Keep all data in state.`,
    unrepeatable:
      'Your code answered the same calls differently when the run was repeated, so the run could not be reduced. Keep everything in state, and take all random numbers from ctx.random.',
    showEvent: 'Show this event in the replay',
    replay: 'Replay the failure',
    hint: 'Hint',
    lesson: (title: string): string => `Lesson: ${title}`,
    goToLine: (line: number): string => `Go to line ${line}`,
    stepPassed: (step: number): string => `Your code passes step ${step}.`,
    nextStep: (step: number, name: string): string => `Continue to step ${step}: ${name}`,
    diskInLaterSteps:
      'To test that you save snapshots too, export manualDisk and run step 6 again.',
    tryDisk: 'Try the manual disk',
    tested:
      'The tests checked elections, replication, client requests, snapshots and efficiency in simulated runs with network faults and crashes. Passing is not a proof: a different order of events may still expose a bug.',
    milestones: {
      5: 'Your code passes steps 1 to 5, which test the core of Raft.',
      7: 'Your code passes the tests of all seven steps.',
      disk: 'Your code passes steps 1 to 4 with the manual disk.',
    },
    loadErrors: {
      syntax: 'Your code has a syntax error',
      import: 'Your code can import only types',
      'missing-export': 'Your code does not export all handlers',
      exception: 'Your code threw an exception while it was loading',
      limit: 'Your code ran too long or used too much memory while it was loading',
      command: 'Your program could not be started',
    },
    workerFailures: {
      hung: 'The tests stopped responding. Look for an endless loop or a very slow operation in your code, which is unchanged.',
      died: 'The tests stopped unexpectedly. The browser may have run out of memory, or a download may have failed. Your code is unchanged, so you can try again.',
    },
  },
});

export type WorkbenchMessages = typeof englishWorkbench;
