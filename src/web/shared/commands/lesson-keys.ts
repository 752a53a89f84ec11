/** Keyboard shortcuts for the open lesson. */

import type { LessonView } from '#protocol/lesson.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Playground } from '#web/store/playground.ts';
import { readingTimeOf } from '#web/store/reading-time.ts';

type Move = 'forward' | 'back';

const ARROWS: Readonly<Record<string, Move>> = { ArrowRight: 'forward', ArrowLeft: 'back' };
const CLICKER: Readonly<Record<string, Move>> = {
  ...ARROWS,
  PageDown: 'forward',
  ArrowDown: 'forward',
  PageUp: 'back',
  ArrowUp: 'back',
};

type Handler = () => void;

function numberKey(
  number: number,
  { phase, answers, memberChoices, guided }: LessonView,
  { store, actions }: Playground,
): Handler | undefined {
  const { hasAudience } = layoutOptionsOf(store.getState());
  const choices = hasAudience ? (memberChoices ?? answers) : answers;
  if (phase === 'asking' && number <= choices.length) {
    if (!hasAudience) return () => actions.answerLesson(`${number}`);
    // In presentation mode, focus the show-of-hands count instead of answering.
    return () =>
      document.querySelectorAll<HTMLInputElement>('.lesson-hands input')[number - 1]?.select();
  }
  const action = guided?.actions[number - 1];
  if (phase !== 'doing' || action === undefined || action.isUsed) return undefined;
  return () => actions.attemptTask(action.lines);
}

/** Returns whether a key can skip the rest of a step, which a double press must not do. */
export const isForwardKey = (key: string): boolean => CLICKER[key] === 'forward';

/** Returns what a key does in the open lesson, if anything. */
export function lessonKeyHandler(key: string, playground: Playground): Handler | undefined {
  const { store, actions } = playground;
  const state = store.getState();
  const { lesson } = state;
  if (lesson === undefined || state.choosing !== undefined) return undefined;
  if (/^[1-9]$/.test(key)) return numberKey(Number(key), lesson, playground);
  const { stepIndex, phase, animation } = lesson;
  const { hasAudience } = layoutOptionsOf(state);
  // The button for the speaker notes takes this key, which must not also open the Client panel.
  if (key === 'n' && hasAudience && state.lecture !== undefined) return () => undefined;
  const toggle = animation && (() => void actions.controlAnimation({ type: 'toggle' }));
  if (key === ' ') return toggle;
  if (key === 'R' || (key === 'Enter' && phase === 'mistake'))
    return () => actions.goToStep(stepIndex);
  const reveal = phase === 'asking' && hasAudience ? actions.revealAnswer : undefined;
  const advance = phase === 'standing' ? actions.nextStep : reveal;
  if (key === 'Enter') return advance;
  const move = (hasAudience ? CLICKER : ARROWS)[key];
  // A clicker has no other key that could start an animation.
  if (move === 'forward' && hasAudience && animation?.readingMicros)
    return () => void actions.controlAnimation({ type: 'start' });
  if (move === 'forward' && hasAudience && readingTimeOf(state) > 0) return actions.play;
  // The room should see the solution happen.
  if (move === 'forward' && hasAudience && (phase === 'doing' || phase === 'mistake'))
    return actions.showWay;
  if (move === 'forward') return advance ?? actions.skipStep;
  return move === 'back' ? actions.previousStep : undefined;
}
