// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { keepClassAnswers } from '#web/app/class-answers.ts';
import { lessonView, testPlayground } from '#web/store/testing/test-playground.ts';

function loadQuiz() {
  const playground = testPlayground();
  keepClassAnswers(playground, new AbortController().signal);
  playground.store.setState({ lesson: lessonView({ name: 'quiz' }), classAnswers: {} });
  return playground.store;
}

it("keeps a class's score through a reload until it is cleared, even after Present mode", () => {
  history.replaceState({}, '', '?lesson=quiz');
  loadQuiz().setState({ mode: 'room', classAnswers: { 0: true } });
  const reloaded = loadQuiz();
  expect(reloaded.getState()).toMatchObject({ mode: 'page', classAnswers: { 0: true } });
  reloaded.setState({ classAnswers: {} });
  expect(loadQuiz().getState().classAnswers).toEqual({});
});
