/** The members' logs, with the entries involved in a violation outlined. */

import { memo, useLayoutEffect, useState, type JSX } from 'react';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { MemberView } from '#protocol/frame.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { newestLeader } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { LOG, logRange, logScene, logWindow, logX } from '#web/features/log/drawing/log-scene.ts';
import { LogDrawing } from '#web/features/log/drawing/LogDrawing.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

interface RunLogProps {
  readonly members: readonly MemberView[];
  readonly involved: readonly number[];
}

/** The room for the block of bootstrap entries, which a student's log does not have, in px. */
const BLOCK = LOG.block;

const ignore = (): void => undefined;

export const RunLog = memo(function RunLog({ members, involved }: RunLogProps): JSX.Element {
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const [ref, { width }] = useSize<HTMLDivElement>();
  const [scrolled, setScrolled] = useState(0);
  const room = width + BLOCK;
  const whole = logRange(members, room);
  const window = logWindow(whole, scrolled + BLOCK, width);
  const scene = logScene(members, newestLeader(members)?.name, { window, room, detailed: true });
  const focus = Math.min(involved[0] ?? Infinity, whole.last);
  const focusX = logX(focus, whole) - BLOCK + (whole.cell - width) / 2;
  useLayoutEffect(() => {
    ref.current?.scrollTo({ left: focusX });
  }, [ref, focusX]);
  return (
    <Card as="section" className="run-log" aria-label={messages.log.title}>
      <div className="run-log-names" aria-hidden>
        <h2 style={{ height: LOG.header }}>{messages.log.title}</h2>
        {members.map(({ name, life }) => (
          <div
            key={name}
            className={life === 'up' ? undefined : 'quiet'}
            style={{ height: scene.row + LOG.rowGap }}
          >
            {name}
          </div>
        ))}
      </div>
      <div
        ref={ref}
        className="run-log-scroll"
        role="group"
        aria-label={messages.log.title}
        tabIndex={0}
        onScroll={(event) => setScrolled(event.currentTarget.scrollLeft)}
      >
        <div style={{ width: Math.max(width, scene.width - BLOCK) }}>
          <LogDrawing
            scene={scene}
            messages={messages}
            fallen={[]}
            onFallen={ignore}
            part={{ left: scrolled + BLOCK, width }}
          />
          {scene.columns
            .filter(({ index }) => involved.includes(index))
            .map(({ index, x }) => (
              <div
                key={index}
                className="run-log-involved"
                role="img"
                aria-label={messages.clauses([messages.stage.entries(index, index), text.involved])}
                style={{ left: x - BLOCK - 3, width: scene.cell + 6, top: LOG.header - 3 }}
              />
            ))}
        </div>
      </div>
    </Card>
  );
});
