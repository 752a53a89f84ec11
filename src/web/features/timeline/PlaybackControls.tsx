/** Playback controls: step, play, pause and speed. */

import type { JSX } from 'react';
import type { PlaybackSpeed } from '#protocol/frame.ts';
import { Select } from '#web/shared/components/Select.tsx';
import { STEP_CHOICES } from '#web/store/saved/preferences.ts';
import { stepOf } from '#web/store/navigation/layout.ts';
import { TransportIcon } from '#web/features/timeline/drawing/TransportIcon.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { RATES } from '#web/shared/commands/page-commands.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { isMoving } from '#web/store/reading-time.ts';

const speedValue = (pace: PlaybackSpeed): string =>
  pace.type === 'fixed' ? String(pace.rate) : pace.type;

function speedOf(value: string): PlaybackSpeed {
  if (value === 'adaptive' || value === 'fastest') return { type: value };
  return { type: 'fixed', rate: Number(value) };
}

export function PlaybackButtons(): JSX.Element {
  const messages = useMessages();
  const playing = useAppState(isMoving);
  const ready = useAppState((state) => state.frame !== undefined);
  return (
    <div className="transport-buttons">
      <CommandButton
        id="stepBack"
        size="square"
        variant="outline"
        aria-label={messages.transport.stepBack}
        title={messages.transport.stepBack}
        disabled={!ready}
      >
        <TransportIcon name="back" />
      </CommandButton>
      <CommandButton
        id="play"
        size="square"
        variant="primary"
        aria-label={playing ? messages.transport.pause : messages.transport.play}
        disabled={!ready}
      >
        <TransportIcon name={playing ? 'pause' : 'play'} />
      </CommandButton>
      <CommandButton
        id="step"
        size="square"
        variant="outline"
        aria-label={messages.transport.step}
        title={messages.transport.step}
        disabled={!ready}
      >
        <TransportIcon name="step" />
      </CommandButton>
    </div>
  );
}

export function StepSizeChoice(): JSX.Element {
  const messages = useMessages();
  const step = useAppState(stepOf);
  const { setStepSize } = useActions();
  return (
    <label className="transport-choice">
      <span>{messages.transport.stepSize}</span>
      <Select
        isCompact
        aria-label={messages.transport.stepSize}
        value={step}
        options={STEP_CHOICES.map((each) => [each, messages.transport.stepSizes[each]])}
        onChange={setStepSize}
      />
    </label>
  );
}

export function SpeedChoice(): JSX.Element {
  const messages = useMessages();
  const { setSpeed } = useActions();
  const value = useAppState(({ frame }) => speedValue(frame?.pace ?? { type: 'adaptive' }));
  const known =
    value === 'adaptive' || value === 'fastest' || RATES.some((rate) => String(rate) === value);
  const rates = known ? RATES : [...RATES, Number(value)];
  return (
    <label className="transport-choice">
      <span>{messages.transport.pace}</span>
      <Select
        isCompact
        aria-label={messages.transport.pace}
        value={value}
        options={[
          ['adaptive', messages.transport.adaptive],
          ...rates.map((rate) => [String(rate), messages.transport.rate(rate)] as const),
          ['fastest', messages.transport.fastest],
        ]}
        onChange={(chosen) => setSpeed(speedOf(chosen))}
      />
    </label>
  );
}
