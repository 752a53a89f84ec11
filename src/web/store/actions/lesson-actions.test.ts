/** Tests for the course actions and for opening files. */
import { describe, expect, it, vi } from 'vitest';
import { lineOf } from '#web/store/drafts.ts';
import { pollAt } from '#web/store/polls.ts';
import { progressToFile } from '#web/store/saved/progress-file.ts';
import type { LessonView } from '#protocol/lesson.ts';
import {
  lessonView,
  testPlayground,
  update,
  PATIENCE,
} from '#web/store/testing/test-playground.ts';

describe('lesson actions', () => {
  const lesson = lessonView();

  it('starts a lesson with an empty terminal line, and keeps the line between steps', () => {
    const { actions, store } = testPlayground();
    const lineAfter = (next: LessonView) => {
      actions.editLine('main', (line) => ({ ...line, text: 'etcdctl del' }));
      actions.receive(update({ lesson: next }));
      return lineOf(store.getState().drafts, 'main').text;
    };
    expect(lineAfter(lesson)).toBe('');
    expect(lineAfter({ ...lesson, stepIndex: 1 })).toBe('etcdctl del');
  });

  it('resumes a lesson and saves each step and its completion', async () => {
    const { actions, store, controller, sent, stored } = testPlayground();
    controller.openLesson = async (name, text, stepIndex) => {
      sent.push(`open ${name} ${text} ${stepIndex}`);
      return { type: 'ok' };
    };
    actions.receive(update({ lesson }));
    actions.receive(
      update({ lesson: { ...lesson, phase: 'standing', chosen: 'etcd-2', right: 'etcd-1' } }),
    );
    actions.receive(update({ lesson: { ...lesson, stepIndex: 1 } }));
    const again = testPlayground({ stored });
    expect(again.store.getState().course).toMatchObject({
      last: 'final-quiz',
      lessons: { 'final-quiz': { stepIndex: 1, done: false, answers: { 0: false } } },
    });
    actions.openLesson('final-quiz');
    await vi.waitFor(() => expect(sent).toEqual(['open final-quiz lesson: Two 1']), PATIENCE);
    await vi.waitFor(() => expect(store.getState().lessonOpening).toBeUndefined(), PATIENCE);
    actions.receive(
      update({
        lesson: { ...lesson, stepIndex: 1, phase: 'standing', chosen: 'etcd-1', right: 'etcd-1' },
      }),
    );
    expect(store.getState().course).toMatchObject({
      last: undefined,
      lessons: { 'final-quiz': { stepIndex: 0, done: true, answers: { 0: false, 1: true } } },
    });
    // This is the last lesson, so no other lesson follows.
    actions.nextStep();
    expect(sent.at(-1)).toBe('nextStep 1');
    actions.receive(update({ lesson: 'none' }));
    expect(store.getState()).toMatchObject({ lesson: undefined, firstAnswers: {} });
  });

  it.each([
    ['shows a lesson once it has opened', undefined, 'playground'],
    ['stays on a page that the user chose while a lesson was opening', 'docs', 'docs'],
  ] as const)('%s', async (_, chosen, shown) => {
    const { actions, store, controller } = testPlayground();
    controller.openLesson = async () => ({ type: 'ok' });
    actions.navigate({ page: 'course' });
    actions.openLesson('final-quiz');
    if (chosen !== undefined) actions.navigate({ page: chosen });
    actions.receive(update({ lesson }));
    await vi.waitFor(() => expect(store.getState().lessonOpening).toBeUndefined(), PATIENCE);
    expect(store.getState().route.page).toBe(shown);
  });

  it('keeps opening a lesson until its first update, if that follows the result', async () => {
    const { actions, store, controller } = testPlayground();
    const opened = vi.fn<typeof controller.openLesson>(async () => ({ type: 'ok' }));
    controller.openLesson = opened;
    actions.navigate({ page: 'course' });
    actions.openLesson('final-quiz');
    await vi.waitFor(() => expect(opened).toHaveResolved(), PATIENCE);
    actions.receive(update({}));
    expect(store.getState()).toMatchObject({
      lessonOpening: 'final-quiz',
      route: { page: 'course' },
    });
    actions.receive(update({ lesson }));
    await vi.waitFor(() => expect(store.getState().route.page).toBe('playground'), PATIENCE);
  });

  it.each([
    ['palette', 'palette'],
    ['share', undefined],
  ] as const)('closes any dialog but Search once a lesson has opened: %s', async (dialog, left) => {
    const { actions, store, controller } = testPlayground();
    controller.openLesson = async () => ({ type: 'ok' });
    actions.openLesson('final-quiz', 0, { isLinked: true });
    actions.show(dialog);
    actions.receive(update({ lesson }));
    await vi.waitFor(() => expect(store.getState().lessonOpening).toBeUndefined(), PATIENCE);
    expect(store.getState().dialog).toBe(left);
  });

  it('drops a lesson that is still loading when another one is requested', async () => {
    const { actions, store, controller, sent } = testPlayground();
    controller.openLesson = async (name) => {
      sent.push(`open ${name}`);
      actions.receive(update({ lesson }));
      return { type: 'ok' };
    };
    actions.openLesson('99-none');
    actions.openLesson('final-quiz');
    await vi.waitFor(() => expect(store.getState().lesson).toBeDefined(), PATIENCE);
    expect(sent).toEqual(['open final-quiz']);
    expect(store.getState().badParameter).toBeUndefined();
  });

  it('continues with the next lesson and resets first answers when a lesson restarts', async () => {
    const { actions, store, controller, sent } = testPlayground();
    controller.openLesson = async (name, _, stepIndex) => {
      sent.push(`open ${name} ${stepIndex}`);
      return { type: 'ok' };
    };
    const end: LessonView = { ...lesson, name: 'revision-bump', stepIndex: 1, phase: 'standing' };
    actions.receive(update({ lesson: end }));
    actions.nextStep();
    await vi.waitFor(() => expect(sent).toEqual(['open final-quiz 0']), PATIENCE);
    const answered = { ...lesson, phase: 'standing', right: 'etcd-1' } as const;
    for (const chosen of ['etcd-2', 'etcd-1'])
      actions.receive(update({ lesson: { ...answered, chosen } }));
    expect(store.getState().firstAnswers).toEqual({ 0: false });
    actions.startLessonOver();
    actions.receive(update({ lesson }));
    actions.receive(update({ lesson: { ...answered, chosen: 'etcd-1' } }));
    expect(store.getState().firstAnswers).toEqual({ 0: true });
  });

  it('keeps first answers and the furthest step when the learner goes back or replays', () => {
    const { actions, store } = testPlayground();
    const show = (view: Partial<LessonView>): void =>
      actions.receive(update({ lesson: { ...lesson, stepCount: 4, ...view } }));
    const answer = (chosen: string): void => show({ phase: 'standing', right: 'etcd-1', chosen });
    answer('etcd-2');
    show({});
    answer('etcd-1');
    for (const stepIndex of [1, 2, 1]) show({ type: 'see', stepIndex, phase: 'standing' });
    show({});
    answer('etcd-1');
    show({ stepIndex: 1 });
    expect(store.getState().firstAnswers).toEqual({ 0: false });
    const saved = (): unknown => store.getState().course.lessons[lesson.name];
    expect(saved()).toMatchObject({ stepIndex: 2, done: false, answers: { 0: false } });
    show({ type: 'see', stepIndex: 3, phase: 'standing' });
    show({ stepIndex: 2 });
    expect(saved()).toMatchObject({ stepIndex: 0, done: true, answers: { 0: false } });
  });

  it('treats a click on a member as the answer when the question expects one', () => {
    const { actions, store, sent } = testPlayground();
    actions.receive(update({ lesson }));
    actions.pick('etcd-2');
    expect(sent).toEqual(['answerLesson etcd-2']);
    actions.receive(update({ lesson: { ...lesson, phase: 'standing' } }));
    actions.pick('etcd-2');
    expect(store.getState().selected).toEqual({ type: 'member', name: 'etcd-2' });
  });

  it('reports the failing line of an imported lesson', async () => {
    const { actions, store, controller } = testPlayground();
    controller.openFile = async () => ({ type: 'lesson', text: 'lesson: Mine' });
    controller.openLesson = async () => ({
      type: 'error',
      line: 4,
      message: 'no answer is true',
    });
    actions.openFile(new File(['lesson: Mine'], 'mine.play'));
    const reason = { type: 'script', message: 'mine.play:4: no answer is true' };
    await vi.waitFor(
      () => expect(store.getState().unopened).toEqual({ name: 'mine.play', reason }),
      PATIENCE,
    );
  });

  it('runs the first valid scenario, or returns the error if none is valid', async () => {
    const { actions, controller } = testPlayground();
    const tried: string[] = [];
    controller.openFile = async (_name, file) => {
      tried.push(new TextDecoder().decode(file));
      return tried.at(-1) === 'good'
        ? { type: 'ok' }
        : { type: 'error', reason: { type: 'script', message: 'no' } };
    };
    expect(await actions.playFirst('x', ['bad', 'good', 'other'])).toBeUndefined();
    expect(tried).toEqual(['bad', 'good']);
    expect(await actions.playFirst('x', ['bad'])).toBe('no');
  });

  it('merges an imported progress file into the existing progress', async () => {
    const { actions, store } = testPlayground();
    actions.receive(update({ lesson: { ...lesson, stepIndex: 1 } }));
    const open = (text: string): void => actions.openFile(new File([text], 'course.json'));
    open(
      progressToFile({
        lessons: {
          'final-quiz': { stepIndex: 0, done: true },
          'revision-bump': { stepIndex: 3, done: false },
        },
        last: 'revision-bump',
        path: 'full',
        declined: false,
      }),
    );
    await vi.waitFor(() => expect(store.getState().route.page).toBe('course'), PATIENCE);
    expect(store.getState().course).toMatchObject({
      last: 'final-quiz',
      lessons: {
        'final-quiz': { stepIndex: 1, done: true },
        'revision-bump': { stepIndex: 3, done: false },
      },
    });
    const { course } = store.getState();
    const refused = async (text: string): Promise<unknown> => {
      open(text);
      await vi.waitFor(() => expect(store.getState().unopened).toBeDefined(), PATIENCE);
      const { unopened } = store.getState();
      actions.dismissUnopened();
      return unopened?.reason;
    };
    expect(await refused('{"etcd-playground course": 7}')).toMatchObject({
      message: 'this page reads versions 1 and 2, not 7',
    });
    expect(await refused('{"etcd-playground course": 1, "lessons": {"a"')).toMatchObject({
      message: expect.stringContaining('cut short') as string,
    });
    expect(
      await refused('{"etcd-playground course": 1, "lessons": {"a": {"beat": -1, "done": true}}}'),
    ).toMatchObject({
      where: 'lessons.a.beat',
    });
    expect(store.getState().course).toBe(course);
  });

  it('counts a show of hands and submits the most popular answer', () => {
    const { actions, store, sent } = testPlayground();
    const hands = () => pollAt(store.getState().polls, store.getState().lesson).hands;
    const asked: LessonView = {
      ...lesson,
      click: undefined,
      answers: ['a', 'b', 'c'].map((en) => ({ text: { en }, isTrue: undefined })),
    };
    actions.receive(update({ lesson: asked }));
    actions.revealAnswer();
    actions.countHands(1, 14);
    actions.countHands(2, 3);
    expect(hands()).toEqual([0, 14, 3]);
    actions.revealAnswer();
    expect(sent).toEqual(['answerLesson ', 'answerLesson 2']);
    actions.receive(update({ lesson: { ...asked, phase: 'standing' } }));
    expect(hands()).toEqual([0, 14, 3]);
    actions.receive(update({ lesson: { ...asked, stepIndex: 1 } }));
    expect(hands()).toEqual([]);
    actions.receive(update({ lesson: asked }));
    expect(hands()).toEqual([0, 14, 3]);
    expect(actions.lessonLink('final-quiz', 1)).toBe(
      'https://example.org/?lesson=final-quiz&beat=2',
    );
  });
});
