/**
 * Labels a "What if?" detour. Lessons and positions stage their clusters with slow timers, faults
 * and bugs, so the bar also lists these, which would otherwise look like the behavior of Raft.
 */

import type { JSX } from 'react';
import { englishClassroom } from '#i18n/en/classroom.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { hasSlowTimers, type PlaygroundState } from '#web/store/state.ts';
import '#web/features/classroom/classroom.css';

const hasFaults = ({ frame }: PlaygroundState): boolean =>
  frame !== undefined &&
  (frame.links.some(({ cut, settings }) => settings || (cut && frame.partition.length === 0)) ||
    frame.members.some(({ inForce }) => inForce !== undefined));

function Elections(): JSX.Element {
  const messages = useMessages(englishClassroom);
  const { clickMemberAction } = useActions();
  const members = useAppState(({ frame }) => frame?.members);
  const micros = useAppState(({ frame }) => frame?.run.electionMicros ?? 0);
  return (
    <p>
      {messages.slowTimers(Math.round(micros / 1_000_000))}
      {members?.map(({ name, number, life, role, learner }) => (
        <Button
          key={name}
          aria-label={messages.elect(name)}
          disabled={life !== 'up' || role === 'leader' || learner}
          onClick={() => clickMemberAction('timeout', name)}
        >
          {number}
        </Button>
      ))}
    </p>
  );
}

export function DetourBar(): JSX.Element {
  const messages = useMessages(englishClassroom);
  const { commands } = useMessages().controls;
  const { say } = useActions();
  const stepIndex = useAppState(({ detour }) => detour?.lesson.stepIndex);
  const isRun = useAppState(({ detour }) => detour?.lesson.run !== undefined);
  const isLecture = useAppState(({ lecture }) => lecture !== undefined);
  const isPlaying = useAppState(({ frame }) => frame?.playing);
  const broken = useAppState(({ frame }) => frame?.run.broken) ?? [];
  const bugs = broken.filter((rule) => rule !== 'no-empty-entry');
  const isSlow = useAppState(hasSlowTimers);
  const isFaulty = useAppState(hasFaults);
  return (
    <div className="detour-bar">
      {stepIndex !== undefined && (
        <p className="detour-title">
          <strong>{commands.detour}</strong>
          <span role="status">
            {isRun ? messages.detourOfRun : messages.detour} {!isPlaying && messages.paused}
          </span>
          <CommandButton id="detour" variant="primary">
            {isLecture ? messages.backToLecture : messages.back(stepIndex + 1)} (d)
          </CommandButton>
        </p>
      )}
      {bugs.length > 0 && <p className="detour-bug">{messages.broken(bugs.join(', '))}</p>}
      {isSlow && <Elections />}
      {bugs.length < broken.length && <p>{messages.noEmptyEntry}</p>}
      {isFaulty && (
        <p>
          {messages.faults}
          <Button onClick={() => say('play heal --all')}>{messages.heal}</Button>
        </p>
      )}
    </div>
  );
}
