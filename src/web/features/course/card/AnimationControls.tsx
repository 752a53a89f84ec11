/** The row that pauses, scrubs and slows down the animation of a guided step. */

import { useEffect, useRef, useState, useSyncExternalStore, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import {
  playingMicros,
  timeAtShare,
  type AnimationView,
  type Tempo,
} from '#protocol/lesson-animation.ts';
import { TransportIcon } from '#web/features/timeline/drawing/TransportIcon.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { PlayNow } from '#web/features/course/card/PlayNow.tsx';

/** How long the thumb waits for a seek's frame, which never comes if Skip has overtaken it. */
const FRAME_PATIENCE_MILLIS = 1000;

/** Returns the scrubber's position in percent. The thumb runs ahead of a picture that lags. */
function useScrubber(tempo: Tempo) {
  const { ticker } = usePage();
  const { controlAnimation } = useActions();
  const shown = useSyncExternalStore(ticker.subscribe, () =>
    Math.round((100 * playingMicros(tempo, ticker.now())) / playingMicros(tempo)),
  );
  const [wanted, setWanted] = useState<number>();
  const [isSeeking, setSeeking] = useState(false);
  const latest = useRef(0);
  if (!isSeeking && wanted === shown) setWanted(undefined);
  useEffect(() => {
    if (isSeeking) return undefined;
    const timer = window.setTimeout(() => setWanted(undefined), FRAME_PATIENCE_MILLIS);
    return () => window.clearTimeout(timer);
  }, [isSeeking]);
  const isSending = useRef(false);
  /** A drag is faster than a replay, so only the latest position waits for its turn. */
  const seek = async (percent: number): Promise<void> => {
    latest.current = percent;
    setWanted(percent);
    if (isSending.current) return;
    isSending.current = true;
    setSeeking(true);
    for (let sent; sent !== latest.current;) {
      sent = latest.current;
      await controlAnimation({ type: 'seek', at: timeAtShare(tempo, sent / 100) });
    }
    isSending.current = false;
    setSeeking(false);
  };
  return { percent: wanted ?? shown, isBusy: wanted !== undefined, seek };
}

interface AnimationControlsProps extends AnimationView {
  /** Receives the place for a line of text above the scrubber. */
  readonly captionRef: (element: HTMLElement | null) => void;
}

export function AnimationControls({
  tempo,
  isSlow,
  readingMicros,
  captionRef,
}: AnimationControlsProps): JSX.Element {
  const { animation: words } = useMessages(englishPlayer);
  const { controlAnimation } = useActions();
  const { percent, isBusy, seek } = useScrubber(tempo);
  const isWaiting = readingMicros > 0;
  const isMoving = useAppState(({ frame }) => frame?.playing === true) && !isWaiting;
  const move = isMoving ? 'pause' : 'play';
  return (
    <div className="lesson-playback" role="group" aria-label={words.title} aria-busy={isBusy}>
      <Button
        aria-label={isWaiting ? undefined : words[move]}
        aria-keyshortcuts="Space"
        onClick={() => void controlAnimation({ type: isWaiting ? 'start' : 'toggle' })}
      >
        {isWaiting ? <PlayNow readingMicros={readingMicros} /> : <TransportIcon name={move} />}
      </Button>
      <div className="lesson-scrubber">
        <div ref={captionRef} />
        <input
          type="range"
          aria-label={words.position}
          aria-valuetext={`${percent}%`}
          value={percent}
          onChange={({ target }) => void seek(target.valueAsNumber)}
        />
      </div>
      <Button
        aria-pressed={isSlow}
        onClick={() => void controlAnimation({ type: 'speed', isSlow: !isSlow })}
      >
        {words.slow}
      </Button>
    </div>
  );
}
