import type { JSX } from 'react';
import type { ManualReplay } from '#protocol/manual-run.ts';
import { ManualBoard } from '#web/features/manual/ManualBoard.tsx';
import type { ManualLogProps } from '#web/features/manual/ManualLog.tsx';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import { useReplay, type Playback } from '#web/features/manual/use-replay.ts';
import { Button } from '#web/shared/components/Button.tsx';

export function ReplayControls({ at, count, isPlaying, seek, play }: Playback): JSX.Element {
  const words = useManualWords().manual.replay;
  return (
    <>
      <span className="manual-position">{words.position(at, count)}</span>
      <Button aria-label={words.back} aria-disabled={at === 0} onClick={() => seek(at - 1)}>
        ←
      </Button>
      <Button
        className="manual-play"
        onClick={() => (isPlaying ? seek(at) : play(at === count ? 0 : at + 1))}
      >
        {isPlaying ? words.pause : at === count ? words.again : words.play}
      </Button>
      <Button aria-label={words.forward} aria-disabled={at === count} onClick={() => seek(at + 1)}>
        →
      </Button>
    </>
  );
}

interface ReplayPlayerProps extends Omit<ManualLogProps, 'view'> {
  readonly replay: ManualReplay;
}

/** Plays a run move by move. Give it a new key to start a different run from its beginning. */
export function ReplayPlayer(props: ReplayPlayerProps): JSX.Element {
  const playback = useReplay(props.replay.steps.length);
  return (
    <ManualBoard {...props} at={playback.at}>
      <ReplayControls {...playback} />
    </ManualBoard>
  );
}
