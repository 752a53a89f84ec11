/** Share dialog: links, files, exports for other tools and embed code. */

import { useState, type JSX } from 'react';
import { errorMessage } from '#base/error-message.ts';
import type { SensitiveKind } from '#base/files/sensitive-content.ts';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { NOTE_MAX } from '#protocol/shared-run.ts';
import { DiagramExports } from '#web/features/share/DiagramExports.tsx';
import { OpenFileButton } from '#web/features/share/OpenFile.tsx';
import { runFileName } from '#web/features/share/run-file-name.ts';
import { EmbedPart, LessonLink, LinkPart } from '#web/features/share/ShareLinks.tsx';
import { useSharedMoment } from '#web/features/share/use-shared-moment.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CopyStatus, type CopyResult } from '#web/shared/components/CopyStatus.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { CheckField, TextField } from '#web/shared/components/TextField.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import type { ExportedRun } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { typedNote } from '#web/store/run-note.ts';
import '#web/shared/styles/share.css';

/** Status of the last action. */
type ShareStatus =
  | { readonly type: 'none' | 'working' }
  | ({ readonly type: 'copy' } & CopyResult)
  | { readonly type: 'failed'; readonly reason: string };

function NotePart(): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const { setNote } = useActions();
  return (
    <Row>
      <TextField
        label={labels.note(NOTE_MAX)}
        value={useAppState(typedNote)}
        maxLength={NOTE_MAX}
        placeholder={labels.noteExample}
        onChange={setNote}
      />
    </Row>
  );
}

/** States the shared moment, and offers to leave out the rest of the run. */
function MomentPart({
  shared: { at, rest, contents },
  isHandout,
  onHandout,
}: {
  readonly shared: ExportedRun;
  readonly isHandout: boolean;
  readonly onHandout: (isHandout: boolean) => void;
}): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const isLesson = useAppState(({ lesson, detour }) => (lesson ?? detour) !== undefined);
  const included = rest && labels.rest(contents.isCut ? { ...rest, branches: 0 } : rest);
  return (
    <section>
      <p className="share-moment">{isLesson ? labels.copyMoment(at) : labels.moment(at)}</p>
      {(rest !== undefined || isHandout) && (
        <>
          <CheckField label={labels.handout} checked={isHandout} onChange={onHandout} />
          <p className="share-moment" aria-live="polite">
            {isHandout ? labels.handoutExplained : included}
          </p>
        </>
      )}
    </section>
  );
}

function FilesPart({
  shared,
  isStale,
  isHandout,
  onSaveTrace,
}: {
  readonly isStale: boolean;
  readonly isHandout: boolean;
  readonly shared: ExportedRun;
  readonly onSaveTrace: () => void;
}): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const { name, seed, branches, isCut } = shared.contents;
  const hasMore = useAppState((state) => state.branches.length > branches);
  const whole = isCut ? labels.fileCut : labels.fileHas(branches, hasMore);
  return (
    <section>
      <h3>{labels.files}</h3>
      {shared.isUnchangedLesson ? (
        <p>{labels.notARun}</p>
      ) : (
        <p className={isCut ? 'share-note' : undefined}>{isHandout ? labels.handoutFile : whole}</p>
      )}
      <Row wrap>
        {!shared.isUnchangedLesson && (
          <Button
            disabled={isStale}
            onClick={() => saveFile(runFileName(name, seed), shared.file, 'application/json')}
          >
            {labels.saveRun}
          </Button>
        )}
        <Button onClick={onSaveTrace}>{labels.saveTrace}</Button>
        <OpenFileButton />
      </Row>
      <p>{labels.dropExplained}</p>
    </section>
  );
}

/** Warns if the run contains credentials or the data of a real cluster. */
function SensitiveWarning({
  kinds,
}: {
  readonly kinds: readonly SensitiveKind[];
}): JSX.Element | undefined {
  const messages = useMessages().share;
  if (kinds.length === 0) return undefined;
  return (
    <Card padding="compact" tone="danger" className="share-warning" role="alert">
      {kinds.map((kind) => (
        <strong key={kind}>{messages.sensitive[kind]} </strong>
      ))}
      {messages.notEncrypted}
    </Card>
  );
}

export function ShareDialog(): JSX.Element {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const { copy: copyText, exportMoment, sharedRun, traceJson, setLoadFailed } = useActions();
  const hasBranches = useAppState((state) => state.branches.length > 1);
  const isLesson = useAppState(({ lesson, detour }) => (lesson ?? detour) !== undefined);
  const [playing, setPlaying] = useState(false);
  const [isHandout, setHandout] = useState(false);
  const { shared, isStale, failure } = useSharedMoment(playing, isHandout);
  // The whole run's link must not be on offer under a checked box.
  const address = isHandout && shared?.isHandout === false ? '' : shared?.address;
  const until = isHandout ? shared?.at : undefined;
  const isCopy = isHandout || shared?.isUnchangedLesson === false;
  /** The sensitive content of the trace, if it has more than the shared moment. */
  const [traceKinds, setTraceKinds] = useState<readonly SensitiveKind[]>();
  const kinds = (isHandout ? undefined : traceKinds) ?? shared?.contents.sensitive ?? [];
  const [lastAction, setSaid] = useState<ShareStatus>({ type: 'none' });
  const said: ShareStatus =
    failure !== undefined && lastAction.type === 'none'
      ? { type: 'failed', reason: failure }
      : lastAction;
  const act = (work: () => Promise<void>): void => {
    setSaid({ type: 'working' });
    work().then(
      () => setSaid((now) => (now.type === 'working' ? { type: 'none' } : now)),
      (error: unknown) => {
        if (isLoadFailure(error)) setLoadFailed(true);
        setSaid({ type: 'failed', reason: errorMessage(error) });
      },
    );
  };
  const copy = async (text: string | Promise<string>): Promise<void> => {
    const isCopied = await copyText(text);
    setSaid({ type: 'copy', text: await text, isCopied });
  };
  const saveTrace = async (): Promise<void> => {
    const trace = await traceJson(until);
    // The run goes on behind the dialog, so a client may have sent credentials since it was opened.
    const sensitive = isHandout ? kinds : (await sharedRun(playing)).contents.sensitive;
    if (sensitive.length > kinds.length) setTraceKinds(sensitive);
    else saveFile('trace.json', trace, 'application/json');
  };
  const chooseHandout = (isChosen: boolean): void => {
    setHandout(isChosen);
    // "Copied" would describe a different link.
    setSaid({ type: 'none' });
  };
  return (
    <Dialog title={labels.title}>
      <Stack gap={16} className="share">
        <SensitiveWarning kinds={kinds} />
        {(shared !== undefined || isLesson) && <NotePart />}
        <LessonLink isCopy={isCopy} copy={copy} />
        {shared !== undefined && (
          <MomentPart shared={shared} isHandout={isHandout} onHandout={chooseHandout} />
        )}
        {hasBranches && !isHandout && <p className="share-note">{labels.onlyThisBranch}</p>}
        {address !== undefined && (
          <LinkPart
            isStale={isStale}
            isHandout={isHandout}
            address={address}
            playing={playing}
            onPlaying={setPlaying}
            copy={copy}
          />
        )}
        {shared !== undefined && address === undefined && (
          <p className="share-note">{labels.linkTooLong(shared.length)}</p>
        )}
        <Row wrap>
          <CommandButton
            id="export"
            variant="outline"
            onClick={() => exportMoment(shared, isHandout)}
          >
            {messages.controls.commands.export}
          </CommandButton>
          <p>{labels.exportExplained}</p>
        </Row>
        {shared !== undefined && (
          <FilesPart
            isStale={isStale}
            isHandout={isHandout}
            shared={shared}
            onSaveTrace={() => act(saveTrace)}
          />
        )}
        <p>
          <PageLink to={{ page: 'examples' }} className={buttonClass()}>
            {messages.controls.commands.scenarios}
          </PageLink>
        </p>
        <DiagramExports until={until} copy={copy} act={act} />
        {address !== undefined && (
          <EmbedPart isStale={isStale} isCopy={isCopy} address={address} copy={copy} />
        )}
        <p
          className={said.type === 'failed' ? 'share-said share-failed' : 'share-said'}
          data-status={said.type}
          role="status"
        >
          <CopyStatus result={said.type === 'copy' ? said : undefined} />
          {said.type === 'working' && labels.working}
          {said.type === 'failed' && labels.failed(said.reason)}
        </p>
      </Stack>
    </Dialog>
  );
}
