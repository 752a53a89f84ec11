/** Dialog for breakpoints, which pause the simulation when their condition becomes true. */

import { useState, type JSX, type SubmitEvent } from 'react';
import type { BreakpointView } from '#protocol/breakpoint.ts';
import { formatTime } from '#i18n/measure.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

/** Suggested conditions, in `play until` syntax. */
const SUGGESTED_CONDITIONS = [
  'not leader',
  'leader',
  'term > 3',
  'commit >= 10 on all',
  'alive <= 1',
] as const;

function BreakpointRow({ breakpoint }: { readonly breakpoint: BreakpointView }): JSX.Element {
  const messages = useMessages();
  const { removeBreakpoint, enableBreakpoint } = useActions();
  const { id, condition, enabled, hits, lastHitAt, problem } = breakpoint;
  return (
    <li className="breakpoint">
      <label className="check">
        <input
          type="checkbox"
          checked={enabled}
          onChange={(event) => {
            enableBreakpoint(id, event.target.checked);
          }}
        />
        <code>
          <CommandLine line={condition} />
        </code>
      </label>
      <span className="quiet">
        {messages.views.hits(hits)}
        {lastHitAt !== undefined && ` · ${messages.views.lastHit(`${formatTime(lastHitAt)} s`)}`}
      </span>
      <button
        type="button"
        className="text-button"
        aria-label={messages.views.removeBreakpoint(condition)}
        onClick={() => {
          removeBreakpoint(id);
        }}
      >
        {messages.branches.delete}
      </button>
      {problem !== undefined && <span className="breakpoint-problem">{problem}</span>}
    </li>
  );
}

export function BreakpointsDialog(): JSX.Element {
  const messages = useMessages();
  const { addBreakpoint } = useActions();
  const breakpoints = useAppState((state) => state.breakpoints);
  const [condition, setCondition] = useState('');
  const [problem, setProblem] = useState('');
  const add = (text: string): void => {
    if (text.trim() === '') return;
    void addBreakpoint(text.trim()).then((answer) => {
      setProblem(answer.type === 'error' ? answer.message : '');
      if (answer.type === 'ok') setCondition('');
    });
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    add(condition);
  };
  return (
    <Dialog title={messages.views.breakpoints}>
      <p>{messages.views.breakpointsExplained}</p>
      <form className="request-form" onSubmit={submit}>
        <label className="field field-grow">
          <span>{messages.views.condition}</span>
          <input
            className="mono"
            value={condition}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            placeholder="term > 3"
            onChange={(event) => {
              setCondition(event.target.value);
            }}
          />
        </label>
        <button type="submit" className="button button-strong">
          {messages.views.addBreakpoint}
        </button>
      </form>
      {problem !== '' && (
        <p className="breakpoint-problem" role="alert">
          {problem}
        </p>
      )}
      <p className="choice" role="group" aria-label={messages.views.ideas}>
        {SUGGESTED_CONDITIONS.map((idea) => (
          <button
            key={idea}
            type="button"
            className="button mono"
            onClick={() => {
              add(idea);
            }}
          >
            {idea}
          </button>
        ))}
      </p>
      {breakpoints.length === 0 && <p className="quiet">{messages.views.noBreakpoints}</p>}
      <ul className="branch-list" aria-label={messages.views.breakpoints}>
        {breakpoints.map((breakpoint) => (
          <BreakpointRow key={breakpoint.id} breakpoint={breakpoint} />
        ))}
      </ul>
    </Dialog>
  );
}
