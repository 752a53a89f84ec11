/** Leads a first visitor through a write, a crash and a partition, and then to the course. */

import { useCallback, useRef, type ComponentProps, type JSX, type RefCallback } from 'react';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { freshValue, sendAndSuggest } from '#web/features/client/suggested-value.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { isPutting } from '#web/store/requests/shown-requests.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { suggestionFor, type Suggestion } from '#web/store/milestones.ts';
import type { Playground } from '#web/store/playground.ts';
import { presetLines, repairLines, restartLines } from '#web/store/presets.ts';
import { FIRST_REQUEST } from '#web/store/state.ts';

const FIRST_LESSON = 'what-is-etcd';

/** Starts the short course. */
export function ShortCourseLink(
  props: Pick<ComponentProps<'a'>, 'className' | 'children' | 'ref'>,
): JSX.Element {
  return <OpenLessonLink name={FIRST_LESSON} path="short" {...props} />;
}

function perform(suggestion: Exclude<Suggestion, 'course'>, playground: Playground): void {
  const { store, actions } = playground;
  const state = store.getState();
  const members = state.frame?.members ?? [];
  switch (suggestion) {
    case 'put':
    case 'putAgain': {
      const draft = state.requestDraft;
      const { key, value } = draft.method === 'put' && draft.key !== '' ? draft : FIRST_REQUEST;
      const input = { method: 'put', key, value: freshValue(state, key, value) } as const;
      actions.showTab('client');
      return sendAndSuggest(playground, input, undefined);
    }
    case 'kill':
      return actions.clickMemberAction('kill', shownLeaderOf(members)?.name ?? 'leader');
    case 'partition':
      return actions.say(...presetLines('split', members));
    case 'restart':
      return actions.say(...restartLines(members));
    case 'restoreQuorum':
    case 'heal':
      return state.frame && actions.say(...repairLines(state.frame, state.feed));
  }
}

/** Passes the keyboard's focus to the next suggestion, unless the user has moved it meanwhile. */
function useHandedFocus(): RefCallback<HTMLElement> {
  const hadFocus = useRef(false);
  return useCallback((element) => {
    if (hadFocus.current && document.activeElement === document.body)
      element?.focus({ preventScroll: true });
    return () => {
      hadFocus.current = element?.matches(':focus-visible') === true;
    };
  }, []);
}

export function SuggestedAction(): JSX.Element | undefined {
  const { suggestions } = useMessages().navigation;
  const { playground } = usePage();
  const suggestion = useAppState((state) => {
    const { frame, preferences, course } = state;
    const isWaiting = isPutting(state);
    // Dismissing the introduction also ends the suggestions.
    return frame === undefined || course.declined || isWaiting
      ? undefined
      : suggestionFor(preferences.seen, frame);
  });
  const hasStartedCourse = useAppState(({ course }) => FIRST_LESSON in course.lessons);
  const ref = useHandedFocus();
  if (suggestion === 'course')
    return hasStartedCourse ? undefined : (
      <ShortCourseLink ref={ref} className={`${buttonClass('link')} suggested-action`}>
        {suggestions.course}
      </ShortCourseLink>
    );
  return (
    suggestion && (
      <Button
        ref={ref}
        variant="link"
        className="suggested-action"
        onClick={() => perform(suggestion, playground)}
      >
        {suggestions[suggestion]}
      </Button>
    )
  );
}
