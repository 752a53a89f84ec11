/** A run as a numbered list of steps, next to a picture of the members after the chosen step. */

import { useState, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import type { ReplayedStep } from '#analysis/reachability/steps.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { LOG, indexesIn, type LogRow } from '#web/features/log/drawing/log-scene.ts';
import { FittedLog } from '#web/features/log/fitted/FittedLog.tsx';
import { describeStep, keptEntries } from '#web/features/analysis/reachability/describe-step.ts';
import { EntryLegend } from '#web/features/analysis/reachability/EntryLegend.tsx';

interface ReplayProps {
  readonly steps: readonly ReplayedStep[];
  readonly names: readonly string[];
  readonly messages: typeof englishReachability;
}

function participantsOf({ step }: ReplayedStep): readonly number[] {
  if (step.type === 'stop') return step.members;
  if (step.type === 'elect') return [step.member, ...step.voters];
  return step.type === 'replicate' ? [step.member, ...step.followers] : [step.member];
}

/** The height of a row, and the least room for a column and for the text of a row, in px. */
const SIZE = { row: 34, column: 23, text: 230 } as const;

function Picture({
  steps,
  names,
  messages,
  at,
}: ReplayProps & { readonly at: number }): JSX.Element {
  const page = useMessages();
  const [box, { width }] = useSize<HTMLDivElement>();
  const shown = elementAt(steps, at);
  // The columns are the same for every step, so that the picture does not move.
  const length = Math.max(...steps.flatMap(({ after }) => after.map(({ log }) => log.length)));
  const newestTerm = Math.max(...shown.after.map(({ term }) => term));
  const title = messages.afterStep(at + 1, steps.length);
  const rows = shown.after.map(({ role, log, committed }, member): LogRow => ({
    name: elementAt(names, member),
    life: role === 'down' ? 'dead' : 'up',
    commit: committed,
    lastIndex: log.length,
    log: {
      compactedTo: 0,
      bootstrapTo: 0,
      cells: log.map((term, entry) => ({
        index: entry + 1,
        term,
        kind: 'normal',
        label: '',
        committed: entry < committed,
      })),
    },
  }));
  const notes = shown.after.map(({ role, term }, member) => {
    const word = messages.roles[role === 'leader' && term < newestTerm ? 'stale' : role];
    // Roles in term 0 are left over from the cluster's bootstrap.
    const note = term > 0 || role === 'down' ? messages.roleInTerm(word, term) : messages.inTerm(0);
    return [elementAt(names, member), note] as const;
  });
  const written = rows.flatMap(({ name, lastIndex }, member) =>
    indexesIn({ first: keptEntries(shown, member) + 1, last: lastIndex }).map((index) => ({
      member: name,
      index,
    })),
  );
  const active = [...new Set(participantsOf(shown))].map((member) => ({
    member: elementAt(names, member),
  }));
  const least = SIZE.text + length * SIZE.column;
  return (
    <div
      className="replay-picture"
      ref={box}
      role="group"
      aria-label={title}
      tabIndex={0}
      style={{ containIntrinsicWidth: least }}
    >
      <FittedLog
        rows={rows}
        width={Math.max(width, least)}
        height={LOG.header + rows.length * SIZE.row}
        range={{ first: 1, last: length }}
        marks={[...active, ...written]}
        notes={new Map(notes)}
        messages={page}
        isSquare
      />
    </div>
  );
}

export function StepReplay({ steps, names, messages }: ReplayProps): JSX.Element {
  const [at, setAt] = useState(0);
  const texts = steps.map((step) => messages.sentences(describeStep(step, names, messages)));
  // `aria-disabled` keeps the focus on a button that reaches the end of the list.
  const stepButton = (text: string, to: number): JSX.Element => (
    <Button aria-disabled={!(to in steps)} onClick={() => setAt(to in steps ? to : at)}>
      {text}
    </Button>
  );
  return (
    <div className="replay">
      <div className="replay-view">
        <Row gap={6} className="replay-controls">
          <h3>{messages.afterStep(at + 1, steps.length)}</h3>
          {stepButton(messages.previous, at - 1)}
          {stepButton(messages.next, at + 1)}
        </Row>
        <p className="visually-hidden" aria-live="polite">
          {texts[at]}
        </p>
        <Picture steps={steps} names={names} messages={messages} at={at} />
        <EntryLegend messages={messages} showsChanges />
      </div>
      <ol className="replay-steps" aria-label={messages.steps}>
        {texts.map((text, step) => (
          <li key={step}>
            <Button
              variant="plain"
              aria-current={step === at ? 'step' : undefined}
              onClick={() => setAt(step)}
            >
              <b>{step + 1}</b> <span>{text}</span>
            </Button>
          </li>
        ))}
      </ol>
    </div>
  );
}
