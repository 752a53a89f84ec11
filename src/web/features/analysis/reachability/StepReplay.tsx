/** A run as a numbered list of steps, next to a picture of the members after the chosen step. */

import { useState, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import type { ReplayedStep } from '#analysis/reachability/steps.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { termClass } from '#web/shared/drawing/term-color.ts';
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

function Picture({
  steps,
  names,
  messages,
  at,
}: ReplayProps & { readonly at: number }): JSX.Element {
  const shown = elementAt(steps, at);
  // The columns are the same for every step, so that the picture does not move.
  const length = Math.max(...steps.flatMap(({ after }) => after.map(({ log }) => log.length)));
  const indexes = Array.from({ length }, (_, entry) => entry + 1);
  const participants = participantsOf(shown);
  const newestTerm = Math.max(...shown.after.map(({ term }) => term));
  const title = messages.afterStep(at + 1, steps.length);
  return (
    <div className="replay-picture" role="group" aria-label={title} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {[...Object.values(messages.columns), ...indexes].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.after.map(({ role, term, log, committed }, member) => {
            const name = elementAt(names, member);
            const shownRole = role === 'leader' && term < newestTerm ? 'stale' : role;
            return (
              <tr
                key={name}
                className={participants.includes(member) ? 'replay-active' : undefined}
              >
                <th scope="row">{name}</th>
                {/* Roles in term 0 are left over from the cluster's bootstrap. */}
                <td className="replay-role" data-role={shownRole}>
                  {term > 0 || role === 'down' ? messages.roles[shownRole] : '–'}
                </td>
                <td>{term}</td>
                {indexes.map((index) => {
                  const entry = log[index - 1];
                  const isCommitted = index <= committed;
                  const isNew = index > keptEntries(shown, member);
                  return (
                    <td key={index}>
                      {entry !== undefined && (
                        <span
                          className={`state-cell ${termClass(entry)}${isCommitted ? ' state-committed' : ''}${isNew ? ' replay-new' : ''}`}
                          role="img"
                          aria-label={messages.entry(name, index, entry, isCommitted)}
                        >
                          {entry}
                        </span>
                      )}
                    </td>
                  );
                })}
              </tr>
            );
          })}
        </tbody>
      </table>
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
