/** The row above the timeline, with a notice or hint and the panel toggles. */

import type { JSX } from 'react';
import { chooseHint, type Hint } from '#web/app/layout/hint-choice.ts';
import { Invitation, isInvited, LessonButton } from '#web/features/course/Invitation.tsx';
import {
  useActions,
  usePage,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useNotice } from '#web/app/layout/Notices.tsx';
import { GlossaryText } from '#web/shared/glossary/GlossaryText.tsx';
import {
  bringClusterViewIntoView,
  isPanelOpen,
  openPanel,
  type Panel,
} from '#web/shared/commands/panels.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';

function useHintAction(): (hint: Hint) => void {
  const { playground } = usePage();
  const { actions } = playground;
  const playing = useAppState((state) => state.frame?.playing ?? false);
  return ({ id, who }) => {
    // A hint that opens a panel then scrolls to that panel instead.
    bringClusterViewIntoView();
    switch (id) {
      case 'put':
        actions.prefer({ request: true });
        actions.request({ method: 'put', key: 'foo', value: 'bar' }, who);
        break;
      case 'kill-leader':
        actions.clickMemberAction('kill', who);
        break;
      case 'restart':
      case 'no-quorum':
        actions.clickMemberAction('restart', who);
        break;
      case 'thaw':
        actions.clickMemberAction('thaw', who);
        break;
      case 'cut':
        actions.chooseSides();
        break;
      case 'write-minority':
        actions.prefer({ request: true });
        actions.setEndpoint(who);
        actions.request({ method: 'put', key: 'foo', value: 'minority' }, who);
        break;
      case 'heal':
        actions.heal();
        break;
      case 'pause':
        if (playing) actions.playOrPause();
        break;
      case 'run':
        actions.play();
        break;
      case 'step':
        actions.step();
        break;
      case 'log':
        openPanel(playground, 'log');
        break;
      case 'quorum-gone':
      case 'terminal':
        openPanel(playground, 'terminal');
        actions.reach('terminal');
        break;
      case 'crashed':
        actions.explain({ type: 'member', name: who });
        break;
      case 'free':
        actions.show('scenarios');
        break;
      case 'wait-election':
        break;
    }
  };
}

function HintText(): JSX.Element {
  const messages = useMessages();
  const members = useAppState((state) => state.frame?.members);
  const partition = useAppState((state) => state.frame?.partition);
  const headline = useAppState((state) => state.frame?.headline);
  const playing = useAppState((state) => state.frame?.playing ?? false);
  const waiting = useAppState((state) => state.requests.some(({ output }) => output.busy));
  const seen = useAppState((state) => state.preferences.seen);
  const needsTime = useAppState((state) => state.needsTime);
  const { play } = useActions();
  const act = useHintAction();
  if (needsTime) {
    return (
      <p className="told hint hint-asks" role="status">
        <span>{messages.transport.needsTime}</span>
        <button type="button" className="button button-strong" onClick={play}>
          {messages.transport.run}
        </button>
      </p>
    );
  }
  if (members === undefined || partition === undefined || headline === undefined)
    return <p className="told" />;
  const hint = chooseHint({ members, partition, headline, playing, waiting }, seen);
  const text = messages.hints[hint.id];
  return (
    <p className="told hint">
      <span>
        <GlossaryText text={text.text(hint.who, hint.others)} />
      </span>
      {text.action !== undefined && (
        // Keyed by hint so that focus does not stay on a button whose meaning has changed.
        <button
          key={hint.id}
          type="button"
          className="button button-strong"
          disabled={waiting && (hint.id === 'put' || hint.id === 'write-minority')}
          onClick={() => {
            act(hint);
          }}
        >
          {text.action(hint.who)}
        </button>
      )}
    </p>
  );
}

function PanelButton({ panel }: { readonly panel: Panel }): JSX.Element {
  const messages = useMessages();
  const isOpen = useAppState((state) => isPanelOpen(state, panel));
  return (
    <CommandButton id={panel} className="button" aria-pressed={isOpen} showsKey>
      {messages.panels[panel]}
    </CommandButton>
  );
}

export function HintRow(): JSX.Element {
  const messages = useMessages();
  const inLesson = useAppState(
    (state) => state.lesson !== undefined || state.takeover !== undefined,
  );
  const invited = useAppState(
    (state) => isInvited(state) && !state.needsTime && state.takeover === undefined,
  );
  const notice = useNotice();
  return (
    <section className="hint-row" aria-label={messages.actions.next}>
      {notice ?? (invited ? <Invitation /> : !inLesson && <HintText />)}
      <div className="panel-buttons">
        <LessonButton />
        <PanelButton panel="log" />
        <PanelButton panel="details" />
        <PanelButton panel="terminal" />
      </div>
    </section>
  );
}
