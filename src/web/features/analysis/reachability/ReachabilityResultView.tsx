/**
 * The result of "Can this happen?": either a run that reaches the state, or the violated rule and
 * the smallest unreachable part of the sketch.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { Entries } from '#web/features/analysis/reachability/StateGrid.tsx';
import { StepReplay } from '#web/features/analysis/reachability/StepReplay.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';

type Words = typeof englishReachability;
type Possible = Extract<ReplayedResult, { readonly type: 'possible' }>;
type Impossible = Extract<ReplayedResult, { readonly type: 'impossible' }>;

function ReachableResult({
  answer,
  messages,
}: {
  readonly answer: Possible;
  readonly messages: Words;
}): JSX.Element {
  const { playFirst, prefer } = useActions();
  const [said, setSaid] = useState('');
  const names = answer.drawing.map(({ name }) => name);
  const { replay } = answer;
  const play = async (): Promise<void> => {
    setSaid(messages.playing);
    const bookmarks = (replay.type === 'ok' ? replay.steps : []).map(({ step, at }, index) => ({
      at,
      name: messages.bookmark(index + 1, step),
    }));
    const failure = await playFirst('possible.play', [answer.lines.join('\n')], { bookmarks });
    // The sketch describes logs, so open the log panel.
    if (failure === undefined) prefer({ log: true });
    setSaid(failure === undefined ? '' : `${messages.notPlayed} ${failure}`);
  };
  if (replay.type === 'error')
    return <p role="status">{`${messages.notPlayed} ${replay.message}`}</p>;
  return (
    <>
      <p role="status" className="tool-verdict">
        <strong>{replay.steps.length > 0 ? messages.possible : messages.noSteps}</strong>
      </p>
      {replay.steps.length > 0 && (
        <StepReplay steps={replay.steps} names={names} messages={messages} />
      )}
      <Row wrap>
        <Button variant="primary" disabled={said === messages.playing} onClick={() => void play()}>
          {messages.play}
        </Button>
        <span role="status" className="quiet state-renumbered">
          {said === '' ? messages.renumbered(elementAt(names, 0), answer.bootstrap) : said}
        </span>
      </Row>
    </>
  );
}

function UnreachableResult({
  answer,
  messages,
}: {
  readonly answer: Impossible;
  readonly messages: Words;
}): JSX.Element {
  const { part, breach } = answer;
  const isBroken = (member: number, entry: number): boolean =>
    [breach, breach.other].some((place) => place?.member === member && place.entry === entry);
  return (
    <>
      <p role="status" className="tool-verdict">
        <strong>
          {messages.impossible} {messages.rules[breach.rule]}
        </strong>{' '}
        {messages.breach(part, breach)}
      </p>
      <p className="quiet">{messages.part}</p>
      <div className="state-grid state-part">
        {part.map((member, at) => (
          <div key={member.name} className={member.isDead ? 'state-row state-dead' : 'state-row'}>
            <strong className={isBroken(at, 0) ? 'state-name state-broken' : 'state-name'}>
              {member.name}
            </strong>
            {member.leads !== undefined && <span>{messages.leads(member.leads)}</span>}
            {member.term !== undefined && <span>{messages.inTerm(member.term)}</span>}
            {member.isDead && <span>{messages.dead}</span>}
            <span className="state-entries">
              <Entries
                member={member}
                at={at}
                messages={messages}
                isBroken={(entry) => isBroken(at, entry)}
              />
            </span>
          </div>
        ))}
      </div>
    </>
  );
}

export function ReachabilityResultView({
  answer,
  messages,
}: {
  readonly answer: ReplayedResult;
  readonly messages: Words;
}): JSX.Element {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    // Reveal only the verdict, so that the sketch stays in view.
    revealElement(ref.current?.querySelector('[role=status]'));
  }, [answer]);
  return (
    <Card ref={ref} as="section" padding="normal" gap={8} className="tool-card state-answer">
      {answer.type === 'possible' && <ReachableResult answer={answer} messages={messages} />}
      {answer.type === 'impossible' && <UnreachableResult answer={answer} messages={messages} />}
      {answer.type === 'not-found' && <p role="status">{messages.notFound(answer.steps)}</p>}
    </Card>
  );
}
