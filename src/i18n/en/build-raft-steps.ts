/** English messages for the briefs of Build Raft. */

import { englishBriefs } from '#i18n/en/build-raft/briefs.ts';
import { FINAL_HINTS } from '#i18n/en/build-raft/final-hints.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishSteps = defineNamespace('build-raft-steps', {
  briefs: englishBriefs,
  finalHints: FINAL_HINTS,
  figures: {
    compacted:
      's1 has a snapshot up to index 5, so its `log[1]` is entry 6. s2 needs entry 3, which s1 no longer has.',
    installed:
      's1 sends InstallSnapshot. s2 restores it, and AppendEntries can continue with entry 6.',
    conflicting:
      'Each entry shows its term. s2 rejects index 8 with `conflictIndex: 6`, and index 5 with `conflictIndex: 3`. Index 2 matches, after three attempts instead of seven.',
    unsaved: 's2 acknowledges entry 3 while it’s only in memory, so s1 commits it.',
    lost: 's2 crashes and loses the committed entry. Now s2 and s3 can elect a leader that doesn’t have it.',
  },
  tryDisk: 'Want to write the saving code yourself? Try the manual disk',
  requiredStubs: 'Start here: the functions to add or change',
  model: {
    title: 'How your code runs',
    items: [
      'Every member runs your file. The **harness**, our simulator, calls one handler at a time: `onStart`, `onTimer` or `onMessage`. A handler never waits. The reply to a message arrives in a later call.',
      '`state.persistent` holds `currentTerm`, `votedFor` and `log`. `state.volatile` holds `role`, `leaderId` and the other fields of Figure 2.',
      'Keep all data in `state`, never in top-level variables. Your own fields go in `state.volatile.extra` or `state.persistent.extra`. Use arrays and plain objects, not Set or Map.',
      'Act through `ctx`: `ctx.send(to, message)` sends a message, `ctx.setTimer(name, ms)` sets or replaces a timer that fires once, and `ctx.cancelTimer(name)` stops it. Your own ID is `ctx.id`. Use `ctx.random()` instead of `Math.random()`.',
      '`ctx.debug(text)` prints a line, which you can read when you replay a failure and select that event.',
    ],
  },
  tasks: 'Your task',
  tests: 'The tests',
  reading: 'Background',
  paper: (sections: string): string => `Raft paper, ${sections}`,
  openPaper: 'Read the Raft paper (PDF)',
  lesson: (title: string): string => `Lesson: ${title}`,
  skeleton:
    'For a skeleton of this step, choose File → Use the reference solution for the earlier steps.',
  stubs: 'Keeping your own code? See the functions to add or change',
  aboutStubs:
    'Copy the functions that are new. In the others, `// …` stands for the code that you already have.',
  hints: 'Hints',
  showHint: (number: number, count: number): string => `Show hint ${number} of ${count}`,
  hideHints: 'Hide the hints',
});

export type StepMessages = typeof englishSteps;
