import type { JSX } from 'react';
import type { ManualView } from '#protocol/manual-run.ts';
import type { LogMark } from '#web/features/log/drawing/LogMarks.tsx';
import { FittedLog } from '#web/features/log/fitted/FittedLog.tsx';
import { logHeightStyle } from '#web/features/log/ScrollingLog.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/manual/manual.css';

export interface ManualLogProps {
  readonly view: ManualView;
  readonly marks?: readonly LogMark[] | undefined;
  /** Whether entries show only their term. */
  readonly isSquare?: boolean | undefined;
}

/** The members' logs, each followed by the value that the member has applied. */
export function ManualLog({ view, marks = [], isSquare }: ManualLogProps): JSX.Element {
  const messages = useMessages();
  const [box, size] = useSize<HTMLDivElement>();
  const notes = new Map(
    Object.entries(isSquare ? {} : view.values).map(([name, value]) => [name, `x = ${value}`]),
  );
  return (
    <Card className="manual-log" role="group" aria-label={messages.log.title}>
      <p>
        <strong>{messages.log.title}</strong>
        {[...messages.log.key, messages.log.termKey].map((text) => (
          <span key={text}>{text}</span>
        ))}
      </p>
      <div ref={box} style={logHeightStyle(view.members)}>
        {size.width > 0 && (
          <FittedLog {...{ ...size, messages, notes, marks, isSquare }} rows={view.members} />
        )}
      </div>
    </Card>
  );
}
