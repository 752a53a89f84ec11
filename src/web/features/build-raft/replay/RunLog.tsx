/** The members' logs, with the entries involved in a violation outlined. */

import { memo, type JSX } from 'react';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { MemberView } from '#protocol/frame.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { newestLeader } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { logScene } from '#web/features/log/drawing/log-scene.ts';
import { stripColumns } from '#web/features/log/drawing/log-strip.ts';
import { LogMarks } from '#web/features/log/drawing/LogMarks.tsx';
import { ScrollingLog, useLogViewport } from '#web/features/log/ScrollingLog.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface RunLogProps {
  readonly members: readonly MemberView[];
  readonly involved: readonly number[];
}

export const RunLog = memo(function RunLog({ members, involved }: RunLogProps): JSX.Element {
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const [box, viewport] = useLogViewport(members);
  const { strip, window } = viewport;
  const scene = logScene(members, stripColumns(strip, window), strip.row);
  const marks = involved.map((index) => ({
    index,
    failure: messages.clauses([messages.stage.entries(index, index), text.involved]),
  }));
  return (
    <Card as="section" className="run-log" aria-label={messages.log.title}>
      <h2 className="visually-hidden">{messages.log.title}</h2>
      <ScrollingLog
        {...{ box, viewport, scene }}
        messages={{ ...messages, log: { ...messages.log, overwritten: text.storage.lostEntry } }}
        leader={newestLeader(members)}
        focus={involved[0]}
      >
        <LogMarks scene={scene} marks={marks} />
      </ScrollingLog>
    </Card>
  );
});
