/** Opens the sketched state as a paused cluster, to present it or to share it. */

import { useState, type JSX } from 'react';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { englishReachability } from '#i18n/en/reachability.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { openPosition } from '#web/features/analysis/reachability/open-position.ts';
import { positionDifferences } from '#web/features/analysis/reachability/position.ts';

export function PositionButtons({ drawing }: { readonly drawing: StateSketch }): JSX.Element {
  const messages = useMessages(englishReachability);
  const actions = useActions();
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  const open = async (showIt: () => void): Promise<void> => {
    setFailure(undefined);
    const answer = await actions.checkSketchReachability(drawing);
    // The result below the editor explains why there is nothing to open.
    if (answer?.type !== 'possible' || answer.replay.type !== 'ok') return;
    setBusy(true);
    const notice = positionDifferences(answer, messages).join(' ') || undefined;
    const failed = await openPosition(actions, answer, notice);
    if (failed !== undefined) return setFailure(failed);
    showIt();
  };
  const start = (showIt: () => void): void => {
    open(showIt)
      .finally(() => setBusy(false))
      .catch(() => actions.setLoadFailed(true));
  };
  return (
    <>
      <Button
        className="present-button"
        disabled={isBusy}
        onClick={() => start(() => actions.setMode('room'))}
      >
        {messages.position.present}
      </Button>
      <Button disabled={isBusy} onClick={() => start(() => actions.show('share'))}>
        {messages.position.share}
      </Button>
      {isBusy && <span role="status">{messages.playing}</span>}
      {failure !== undefined && <span role="alert">{`${messages.notPlayed} ${failure}`}</span>}
    </>
  );
}
