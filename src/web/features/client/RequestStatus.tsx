/** Describes a request in words: its progress while it runs, and then its result. */

import { useMemo, type JSX } from 'react';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { askWhy } from '#web/shared/commands/reveal-panel.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { JargonText } from '#web/shared/glossary/GlossaryText.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { decidingMember } from '#web/store/actions/takeover-actions.ts';
import { isAuthEnabled } from '#web/store/run-as.ts';
import { gistOf } from '#web/features/client/request-gist.ts';
import { resultOf } from '#web/features/client/request-result.ts';

interface Props {
  readonly request: PanelRequest;
}

export function PausedNote(): JSX.Element | false {
  const { client } = useMessages();
  const canRun = useAppState(
    (state) => state.frame?.playing === false && decidingMember(state) === undefined,
  );
  return canRun && <p className="quiet">{client.paused}</p>;
}

export function DecisionNote(): JSX.Element | false {
  const { transport } = useMessages();
  const member = useAppState(decidingMember);
  return member !== undefined && <p>{transport.needsDecision(member)}</p>;
}

/** Names the user that sent a request, since the form may have a different one by now. */
export function SentAs({ request: { user } }: Props): JSX.Element | false {
  const { runAs } = useMessages().client;
  const hasAuth = useAppState(isAuthEnabled);
  if (user === undefined || (user === '' && !hasAuth)) return false;
  return <span className="quiet"> {user === '' ? runAs.nobody : runAs.user(user)}</span>;
}

export function Progress({ request }: Props): JSX.Element {
  const { client } = useMessages();
  const { progress } = request;
  if (request.awaitsLeader === true) return <span>{client.awaitsLeader}</span>;
  return (
    <span>
      <JargonText text={progress ? client.step(progress.step, progress.member) : client.sending} />
    </span>
  );
}

/** Links a failed request to its explanation. */
export function WhyLink({ request: { record } }: Props): JSX.Element | false {
  const { events } = useMessages();
  const actions = useActions();
  return (
    record !== undefined &&
    record.id !== 0 && (
      <Button
        variant="link"
        size="inline"
        onClick={() => askWhy(actions, { type: 'event', id: record.id, at: record.at })}
      >
        {events.why}
      </Button>
    )
  );
}

/** Gives the reason in a request's record, followed by a sentence about its consequence. */
export function Reason({ request, children }: Props & { readonly children: string }): JSX.Element {
  const { client } = useMessages();
  const { type, reason } = request.record?.fact ?? {};
  // An error is shown already.
  const isNew = reason !== undefined && reason.type !== 'error';
  const text = isNew ? client.withReason(reason, type !== 'request-waiting', children) : children;
  return <JargonText text={text} />;
}

export function Result({ request }: Props): JSX.Element {
  const messages = useMessages();
  const { client } = messages;
  const result = useMemo(() => resultOf(request), [request]);
  const { progress, input } = request;
  const isDocked = useClientDock() === 'open';
  if (result.type === 'stopped') return <span className="quiet">{client.stopped}</span>;
  if (result.type === 'error')
    return (
      <>
        <code className="client-warning">{result.text}</code> <WhyLink request={request} />
        {result.advice !== undefined && (
          <p>
            <Reason request={request}>{client.advice[result.advice]}</Reason>
          </p>
        )}
      </>
    );
  const fact = request.record?.fact;
  const outdated = fact?.type === 'read-stale' ? fact : undefined;
  const hasKeys = result.type === 'keys' && result.text !== '';
  // The dock may show only two lines, and the second belongs to the first key.
  const isListFirst = isDocked && hasKeys;
  const source = progress !== undefined && (
    <span className="quiet">
      {input.method === 'get' && `${isListFirst ? '' : ' · '}${client.from(progress.member)}`}
      <JargonText text={` · ${client.revision(progress.revision)}`} />
    </span>
  );
  return (
    <>
      <strong>
        {result.type === 'value' && result.text ? (
          <code>{result.text}</code>
        ) : (
          gistOf(result, undefined, messages)
        )}
      </strong>
      {!isListFirst && source}
      {hasKeys && <pre>{result.text}</pre>}
      {isListFirst && result.isPartial && <p>{client.partialKeys}</p>}
      {isListFirst && source}
      {outdated !== undefined && (
        <p className="client-warning">
          {(outdated.isCertain ? client.stale : client.maybeStale)(outdated.latest)}
        </p>
      )}
    </>
  );
}
