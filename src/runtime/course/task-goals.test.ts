/** Checks that the course's tasks accept every route that does the task, and no other. */
import { describe, expect, it } from 'vitest';

import { assertDefined, elementAt } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { COURSE_LESSONS, courseLesson, courseText } from '#node/cli/testing/course-files.ts';
import { LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { planMove, type OpenTask } from '#runtime/course/plan-move.ts';
import { OWN_ROUTES, WRONG_ROUTES } from '#runtime/course/testing/task-routes.ts';
import type { Move } from '#runtime/lessons/guided/attempt.ts';
import { NO_MOVES } from '#runtime/lessons/guided/guided-view.ts';
import { playedStepOf } from '#runtime/lessons/played-lesson.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

const { environment } = new TestTab(new FakeStorage());

/** None of these does any task of the course. */
const UNRELATED = [
  'etcdctl put unrelated 1',
  'play disk etcd-2 --latency 20ms',
  'echo FAILURE SUCCESS OK pear mango fig cake app/fruit app/size configmaps/ci keepalived',
  'etcdctl member list',
  'play link etcd-2 > etcd-3 --latency 9ms',
  'play clock etcd-2 --rate 1.1',
  'sleep 1',
];

const TASKS = COURSE_LESSONS.flatMap((name) =>
  courseLesson(name).steps.flatMap((task, i) =>
    task.type === 'do' && task.actions.length > 0 ? [{ id: `${name} ${i + 1}`, task }] : [],
  ),
);

const opened = new Map<string, OpenTask>();

/** @param id a lesson's name and a step number */
async function openTask(id: string): Promise<OpenTask> {
  const known = opened.get(id);
  if (known !== undefined) return known;
  const [name = '', step] = id.split(' ');
  const [lesson, index] = [courseLesson(name), Number(step) - 1];
  const task = elementAt(lesson.steps, index);
  if (task.type !== 'do') throw new Error(`${id} is not a task`);
  const plan = await new LessonPlanner(lesson, environment).through(index);
  expect(plan.problem).toBeUndefined();
  const open = { lesson, task, model: playedStepOf(plan, index), progress: NO_MOVES };
  opened.set(id, open);
  return open;
}

/** Removes the buttons, so that only the goal judges a move. */
function withoutActions(open: OpenTask): OpenTask {
  const task = { ...open.task, actions: [] };
  const steps = open.lesson.steps.map((each) => (each === open.task ? task : each));
  return { ...open, task, lesson: { ...open.lesson, steps } };
}

/** Makes moves until the task ends, and returns the last response. */
async function outcomeOf(open: OpenTask, moves: readonly Move[]): Promise<string> {
  let { progress } = open;
  for (const move of moves) {
    progress = await planMove({ ...open, progress }, move, environment);
    if (progress.feedback === undefined) return 'done';
    if (['mistake', 'ruled-out'].includes(progress.feedback.type)) break;
  }
  return assertDefined(progress.feedback, 'feedback').type;
}

const typed = (lines: readonly string[]): readonly Move[] => lines.map((line) => [line]);

describe('a task of the course', () => {
  const wrongActions = TASKS.flatMap(({ id, task }) =>
    task.actions.flatMap(({ idea, label, lines }) =>
      idea ? { id, label: label['en'], lines } : [],
    ),
  );
  it.each(sampleEvery(5, wrongActions))('$id is not done by typing $label', async (wrong) => {
    const open = withoutActions(await openTask(wrong.id));
    expect(await outcomeOf(open, [wrong.lines])).toMatch(/unmet|progress|ruled-out/);
  });

  // The stride shares no factor with the pool's size, so a sample has every command.
  const unrelated = TASKS.flatMap(({ id }) => UNRELATED.map((line) => [id, line] as const));
  it.each(sampleEvery(13, unrelated))('%s is not done by %s', async (id, line) => {
    expect(await outcomeOf(await openTask(id), [[line]])).not.toBe('done');
  });

  it.each(sampleEvery(3, WRONG_ROUTES))('%s rejects %s', async (id, ...lines) => {
    expect(await outcomeOf(await openTask(id), typed(lines))).toMatch(
      /unmet|mistake|endless|ruled-out/,
    );
  });

  it.each(sampleEvery(5, OWN_ROUTES))('%s accepts %s', async (id, ...lines) => {
    expect(await outcomeOf(await openTask(id), typed(lines))).toBe('done');
  });

  it("explains a wrong action only if no move of the learner's own came before it", async () => {
    const open = await openTask('replicating-a-write 6');
    const put = 'etcdctl put x kiwi';
    expect(await outcomeOf(open, typed([put]))).toBe('mistake');
    expect(await outcomeOf(open, typed(['play kill etcd-2', put]))).toBe('unmet');
  });
});

it.each([
  ['play timeout etcd-2 etcd-5', /^etcd-2 and etcd-5 both/, /etcd-2/],
  ['play timeout etcd-3 etcd-4', /^More than one member/, /^不止一个成员/],
])('explains the split vote of %s with the members that took part', async (line, en, chinese) => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('split-votes', courseText('split-votes'), 1);
  await page.controller.attemptTask([line]);
  await page.until(() => page.lesson?.phase === 'standing', 8_000_000);
  expect(page.lesson?.because?.['en']).toMatch(en);
  expect(page.lesson?.because?.['zh-CN']).toMatch(chinese);
});

it.each([
  ['split-votes', 2, 'play timeout all'],
  ['split-votes', 2, 'play timeout etcd-3 etcd-4'],
  ['late-messages', 9, 'play link all <> all --latency 3s'],
  ['safety-properties', 8, 'play link all <> all --latency 3s'],
])('shows each candidate’s own vote at the end of %s %i after %s', async (name, step, line) => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson(name, courseText(name), step - 1);
  await page.controller.attemptTask([line]);
  await page.until(() => page.lesson?.phase === 'standing', 90_000_000);
  const candidates = page.frame.members.filter(({ role }) => role === 'candidate');
  expect(candidates.length).toBeGreaterThan(1);
  for (const { name: own, votes } of candidates)
    expect(votes).toContainEqual({ name: own, vote: 'granted' });
});
