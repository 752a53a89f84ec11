import { useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import type { AddedRuns } from '#protocol/shared-run.ts';
import { RunsProgress } from '#web/features/runs/RunsProgress.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface OpenedFile {
  readonly name: string;
  readonly runs: AddedRuns | undefined;
}

/** Offers to open the file of a lecture's run that this browser lacks. */
export function MissingRun(): JSX.Element {
  const messages = useMessages(englishPlayer).lecture.run;
  const { reasons, notAdded, restoring } = useMessages(englishRunFiles);
  const { files } = useMessages();
  const { addLectureRuns } = useActions();
  const isOpening = useAppState(({ lessonOpening }) => lessonOpening !== undefined);
  const adding = useAppState((state) => state.addingRuns);
  const [opened, setOpened] = useState<OpenedFile>();
  const problemOf = ({ name, runs }: OpenedFile): string => {
    if (runs === undefined) return notAdded(name, reasons['not-a-run']);
    const [failed] = runs.failed;
    if (failed === undefined) return messages.notInFile(name);
    const { reason } = failed;
    return notAdded(
      failed.name,
      typeof reason === 'string' ? reasons[reason] : files.reason(reason),
    );
  };
  const open = (file: File): void => {
    setOpened(undefined);
    addLectureRuns(file, (runs) => setOpened({ name: file.name, runs }));
  };
  return (
    <>
      <Row>
        <FileButton label={messages.open} onFile={open} />
      </Row>
      {adding && <RunsProgress label={restoring} progress={adding} />}
      {opened && !isOpening && <ErrorNotice>{problemOf(opened)}</ErrorNotice>}
    </>
  );
}
