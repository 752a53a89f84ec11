/** Dialog for breakpoints, which pause the simulation when their condition becomes true. */

import { useState, type JSX, type SubmitEvent } from 'react';
import type { BreakpointView } from '#protocol/breakpoint.ts';
import { formatTime } from '#i18n/measure.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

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
    <Row as="li" gap={12} lineGap={4} wrap>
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
      <Button
        actsOnce
        variant="text"
        aria-label={messages.views.removeBreakpoint(condition)}
        onClick={() => {
          removeBreakpoint(id);
        }}
      >
        {messages.branches.delete}
      </Button>
      {problem !== undefined && <span className="breakpoint-problem">{problem}</span>}
    </Row>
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
            {...VERBATIM}
            placeholder="term > 3"
            onChange={(event) => {
              setCondition(event.target.value);
            }}
          />
        </label>
        <Button type="submit" variant="primary">
          {messages.views.addBreakpoint}
        </Button>
      </form>
      {problem !== '' && (
        <p className="breakpoint-problem" role="alert">
          {problem}
        </p>
      )}
      <Row
        as="p"
        gap={6}
        wrap

        role="group"
        aria-label={messages.views.ideas}
      >
        {SUGGESTED_CONDITIONS.map((idea) => (
          <Button
            key={idea}
            className="mono"
            onClick={() => {
              add(idea);
            }}
          >
            {idea}
          </Button>
        ))}
      </Row>
      {breakpoints.length === 0 && <p className="quiet">{messages.views.noBreakpoints}</p>}
      <Stack as="ul" gap={12} aria-label={messages.views.breakpoints}>
        {breakpoints.map((breakpoint) => (
          <BreakpointRow key={breakpoint.id} breakpoint={breakpoint} />
        ))}
      </Stack>
    </Dialog>
  );
}
