/**
 * The result of "Can this happen?": either a run that reaches the state, or the violated rule and
 * the smallest unreachable part of the sketch.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import type { ReachabilityResult } from '#analysis/reachability/check.ts';
import { loneTermBumps, type LeaderTermPlan } from '#analysis/reachability/run.ts';
import type { englishReachability } from '#web/i18n/en/learning/reachability.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { Entries } from '#web/features/analysis/reachability/StateGrid.tsx';

type Words = typeof englishReachability;
type Possible = Extract<ReachabilityResult, { readonly type: 'possible' }>;
type Impossible = Extract<ReachabilityResult, { readonly type: 'impossible' }>;

function TermSummary({
  led,
  names,
  messages,
}: {
  readonly led: LeaderTermPlan;
  readonly names: readonly string[];
  readonly messages: Words;
}): JSX.Element {
  const nameOf = (members: readonly number[]): readonly string[] =>
    members.map((member) => names[member] ?? '');
  const { term, leader, voters, before, log, reaches } = led;
  return (
    <li>
      <strong>
        {messages.elected(term, names[leader] ?? '', nameOf(voters.toSorted((a, b) => a - b)))}
      </strong>{' '}
      {messages.writes(before + 1, log.length)}{' '}
      {reaches
        .filter(({ members }) => members.length > 0)
        .map((reach) => messages.reaches(nameOf(reach.members), reach))
        .join(' ')}
    </li>
  );
}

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
  const dead = answer.drawing.filter(({ isDead }) => isDead).map(({ name }) => name);
  const play = async (): Promise<void> => {
    setSaid(messages.playing);
    const failure = await playFirst('possible.play', [answer.lines.join('\n')], true);
    // The sketch describes logs, so open the log panel.
    if (failure === undefined) prefer({ log: true });
    setSaid(failure === undefined ? '' : `${messages.notPlayed} ${failure}`);
  };
  return (
    <>
      <p>{messages.possible}</p>
      <ol className="state-way">
        {answer.run.map((led) => (
          <TermSummary key={led.term} led={led} names={names} messages={messages} />
        ))}
        {loneTermBumps(answer.drawing, answer.run).map(({ member, term }) => (
          <li key={names[member]}>{messages.comesAlone(names[member] ?? '', term)}</li>
        ))}
        {dead.length > 0 && <li>{messages.die(dead)}</li>}
      </ol>
      <div className="share-row">
        <button
          type="button"
          className="button button-strong"
          disabled={said === messages.playing}
          onClick={() => void play()}
        >
          {messages.play}
        </button>
        <span role="status">{said}</span>
      </div>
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
      <p>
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
  readonly answer: ReachabilityResult;
  readonly messages: Words;
}): JSX.Element {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    // On a phone, the result is below the fold.
    ref.current?.scrollIntoView({ block: 'nearest' });
  }, [answer]);
  return (
    <section ref={ref} className="state-answer" aria-live="polite">
      {answer.type === 'possible' && <ReachableResult answer={answer} messages={messages} />}
      {answer.type === 'impossible' && <UnreachableResult answer={answer} messages={messages} />}
      {answer.type === 'not-found' && <p>{messages.notFound(answer.steps)}</p>}
    </section>
  );
}
