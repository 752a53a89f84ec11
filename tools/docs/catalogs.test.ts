/** Checks the examples' promises, and that the generated lists are up to date. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { BREAK_RECIPES } from '#analysis/chaos/break-recipes.ts';
import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { sampleEvery, sampleOutsideCi } from '#base/testing/sampling.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { EXPERIMENT_IDS, type ExampleSummary } from '#protocol/examples.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';
import { playStaged } from '#runtime/testing/staging.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { LESSON_CLIENT } from '#runtime/lessons/play-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { textWidth } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { NOTE_WIDTH } from '#web/features/cluster/drawing/member-label.ts';
import { noteLinesOf } from '#web/features/examples/picture/note-lines.ts';

import {
  EXAMPLE_CATALOG,
  EXAMPLE_IDS,
  exampleText,
  parseExample,
  PLANNED_EXAMPLES,
  plannedExamples,
  playbackSeconds,
  playExample,
  summarizeExample,
} from './catalogs.ts';
import { translationFiles } from './course-catalog.ts';

const examples = JSON.parse(readFileSync(EXAMPLE_CATALOG, 'utf8')) as Record<
  string,
  ExampleSummary
>;

/** Wall-clock seconds from opening an example to its first command, and to its key event. */
const FIRST_ACTION_SECONDS_MAX = 2;
const MOMENT_SECONDS_MAX = 8;

describe('the generated lists (to update them, run npm run docs)', () => {
  it('have every example', () => {
    expect(Object.keys(examples)).toEqual(EXAMPLE_IDS);
    expect(JSON.parse(readFileSync(PLANNED_EXAMPLES, 'utf8'))).toEqual(plannedExamples());
    const files = (ids: readonly string[]) => ids.map((id) => `${id}.play`).sort();
    expect(listFolder('content/scenarios').sort()).toEqual(files(SCENARIO_IDS));
    expect(listFolder('content/experiments').sort()).toEqual(files(EXPERIMENT_IDS));
  });

  it('give every example a different picture', () => {
    const pictures = EXAMPLE_IDS.map((id) => JSON.stringify(examples[id]?.picture));
    expect(EXAMPLE_IDS.filter((_, i) => pictures.indexOf(pictures[i] ?? '') !== i)).toEqual([]);
  });

  it.each(sampleEvery(11, EXAMPLE_IDS))(
    'describe %s, which opens just before its key event',
    async (id) => {
      const lesson = parseExample(exampleText(id), translationFiles(id));
      const [step] = playExample(lesson);
      expect(examples[id]).toEqual(await summarizeExample(id));
      expect(['see', 'do']).toContain(lesson.steps[0]?.type);
      const { from, to, moment = to, spec, before } = step;
      const firstAction = Math.min(spec.commands[before]?.at ?? Infinity, moment);
      expect
        .soft(playbackSeconds(lesson, firstAction - from))
        .toBeLessThan(FIRST_ACTION_SECONDS_MAX);
      expect.soft(playbackSeconds(lesson, moment - from)).toBeLessThan(MOMENT_SECONDS_MAX);
    },
  );
});

it('fits every label on a member into three lines, in every language', () => {
  const labels = EXAMPLE_IDS.flatMap((id) => parseExample(exampleText(id)).steps)
    .flatMap((step) => step.labels)
    .filter(({ place }) => place.type === 'member' || place.type === 'read')
    .flatMap(({ text }) => Object.values(text).map(noteLinesOf));
  expect(labels).not.toEqual([]);
  expect(
    labels.filter(
      (lines) => lines.length > 3 || lines.some((line) => textWidth(line, 1) > NOTE_WIDTH),
    ),
  ).toEqual([]);
});

/** Runs the script as far as it gets, and returns the violated properties. */
function violationsOf({ script }: Lesson): readonly string[] {
  const violations = new ViolationMonitor();
  playScenarioSync(
    {
      text: script,
      programs: PROGRAMS,
      client: LESSON_CLIENT,
      print: () => undefined,
      output: () => undefined,
      listener: violations.listener,
      violations: violations.names,
    },
    createEtcdHost(),
    {
      begun: (sim) => violations.begun(sim),
      over: ({ work }, sim) =>
        violations.played(
          sim,
          work.map(({ actor }) => actor),
        ),
    },
  );
  return violations.names();
}

describe('experiments', () => {
  it.each(sampleOutsideCi(6, EXPERIMENT_IDS))(
    '%s violates a guarantee only because of its broken rule',
    (id) => {
      const text = exampleText(id);
      const lesson = parseExample(text);
      const played = playStaged(lesson);
      expect(played.problem).toBeUndefined();
      expect(played.misleading).toEqual([]);
      expect(lesson.languages).toEqual(['en', 'zh-CN']);
      expect(lintLesson(lesson, played)).toEqual([]);
      expect(lesson.steps[0]?.moment?.text).toMatch(/^violated/);
      // The violation must happen while the user watches, not during the setup.
      expect(played.steps[0]?.moment).toBeGreaterThan(played.steps[0]?.from ?? Infinity);
      const correct = parseExample(text.replace(/ --break \S+/, ''));
      expect(violationsOf(correct)).toEqual([]);
    },
  );

  it('cover the rules of npm run breaks, except those that the live checks cannot show', () => {
    const covered = EXAMPLE_IDS.map((id) => /--break (\S+)/.exec(exampleText(id))?.[1]);
    expect(Object.keys(BREAK_RECIPES).filter((rule) => !covered.includes(rule))).toEqual([
      // These two only affect availability. See `issue-9563` and `two-leaders`.
      'no-pre-vote',
      'no-check-quorum',
      'compact-too-far',
      'watch-skip-slow',
    ]);
  });
});
