/** A failure without its source, such as that of a Python program. */

import { useState, type JSX, type ReactNode } from 'react';
import { FileNoticeBar, type FileNotice } from '#web/features/build-raft/page/Notices.tsx';
import { useOpenFailure } from '#web/features/build-raft/page/opened-failure.ts';
import { SidePanel } from '#web/features/build-raft/page/SidePanel.tsx';
import { useDroppedFile } from '#web/features/build-raft/page/use-dropped-file.ts';
import { TestsPanel } from '#web/features/build-raft/results/TestsPanel.tsx';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { Stack } from '#web/shared/components/Flex.tsx';

interface ReplayOnlyProps {
  readonly session: Session;
  /** A notice about the file. */
  readonly children: ReactNode;
}

const ignore = (): void => undefined;

export function ReplayOnly({ session, children }: ReplayOnlyProps): JSX.Element {
  const [notice, setNotice] = useState<FileNotice>();
  useDroppedFile(useOpenFailure(setNotice));
  return (
    <Stack className="raft-workbench raft-replay-only">
      {children}
      <div className="raft-announcements" role="status">
        {notice !== undefined && (
          <FileNoticeBar notice={notice} session={session} onDismiss={() => setNotice(undefined)} />
        )}
      </div>
      <div className="raft-grid">
        <Stack className="raft-column">
          <TestsPanel session={session} onShow={session.show} onGoToLine={undefined} />
        </Stack>
        <SidePanel session={session} onMarks={ignore} />
      </div>
    </Stack>
  );
}
