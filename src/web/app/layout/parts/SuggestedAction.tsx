/** Leads a first visitor through a write, a crash and a partition, one click at a time. */

import type { JSX } from 'react';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { inputOf } from '#web/features/client/request-draft.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { suggestionFor, type Suggestion } from '#web/store/milestones.ts';
import type { Playground } from '#web/store/playground.ts';
import { presetLines } from '#web/store/presets.ts';
import { FIRST_REQUEST } from '#web/store/state.ts';

function perform(suggestion: Suggestion, { store, actions }: Playground): void {
  const { frame, requestDraft } = store.getState();
  const members = frame?.members ?? [];
  switch (suggestion) {
    case 'put': {
      const isPut = requestDraft.method === 'put' && requestDraft.key !== '';
      actions.showTab('client');
      return actions.request(inputOf(isPut ? requestDraft : FIRST_REQUEST), undefined);
    }
    case 'kill':
      return actions.clickMemberAction('kill', shownLeaderOf(members)?.name ?? 'leader');
    case 'partition':
      return actions.say(...presetLines('split', members));
    case 'restart':
    case 'heal':
      return actions.say(...presetLines('calm', members));
  }
}

export function SuggestedAction(): JSX.Element | undefined {
  const { suggestions } = useMessages().navigation;
  const { playground } = usePage();
  const suggestion = useAppState(({ frame, preferences, course, requests }) => {
    const isWaiting = requests.some(({ input, output }) => input.method === 'put' && output.busy);
    // Dismissing the introduction also ends the suggestions.
    return frame === undefined || course.declined || isWaiting
      ? undefined
      : suggestionFor(preferences.seen, frame);
  });
  return (
    suggestion && (
      <Button
        variant="link"
        className="suggested-action"
        onClick={() => perform(suggestion, playground)}
      >
        {suggestions[suggestion]}
      </Button>
    )
  );
}
