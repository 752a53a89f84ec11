/** Share dialog: links, files, exports for other tools and embed code. */

import { useEffect, useState, type JSX } from 'react';
import { errorMessage } from '#base/error-message.ts';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { hasLink } from '#protocol/lesson.ts';
import { lessonEmbedHtml, runEmbedHtml } from '#web/features/share/embed-html.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CopyStatus, type CopyResult } from '#web/shared/components/CopyStatus.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
  useQueries,
} from '#web/shared/hooks/playground-context.ts';
import { QrCode } from '#web/shared/components/QrCode.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import { noteFragment, outgoingNote, typedNote } from '#web/store/run-note.ts';
import { NOTE_MAX, QR_TEXT_MAX } from '#protocol/shared-run.ts';
import { OpenFileButton } from '#web/features/share/OpenFile.tsx';
import { saveFile } from '#web/shared/save-file.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { selectionFilter } from '#web/features/space-time/drawing/flights-of-selection.ts';
import { formatMermaid } from '#web/features/share/drawing/mermaid-text.ts';
import { formatShiviz } from '#web/features/share/drawing/shiviz-text.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { runFileName } from '#web/features/share/run-file-name.ts';
import type { SensitiveKind } from '#base/files/sensitive-content.ts';
import type { ExportedRun } from '#web/store/actions/action-context.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import '#web/shared/styles/share.css';

/** Virtual time covered by an exported diagram, ending at the displayed time, in µs. */
const EXPORT_RANGE_MICROS = 30_000_000;
/** Span of the diagram excluding idle periods, in µs. */
const BUSY = 200_000;

/** Status of the last action. */
type ShareStatus =
  | { readonly type: 'none' | 'working' }
  | ({ readonly type: 'copy' } & CopyResult)
  | { readonly type: 'failed'; readonly reason: string };

interface LinkPartProps {
  readonly address: string;
  readonly isStale: boolean;
  readonly playing: boolean;
  readonly onPlaying: (playing: boolean) => void;
  readonly copy: (text: string) => void;
}

/** Read-only field for a URL or other text to copy. Selects its contents on focus. */
function AddressField({
  value,
  label,
}: {
  readonly value: string;
  readonly label: string;
}): JSX.Element {
  return (
    <input
      className="share-address mono"
      readOnly
      value={value}
      aria-label={label}
      onFocus={(event) => event.target.select()}
    />
  );
}

interface QrButtonProps {
  readonly name: string;
  readonly shown: boolean;
  readonly onShown: (shown: boolean) => void;
}

/** Toggles the QR code for a link. */
function QrButton({ name, shown, onShown }: QrButtonProps): JSX.Element {
  return (
    <Button aria-pressed={shown} onClick={() => onShown(!shown)}>
      {name}
    </Button>
  );
}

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

/** Returns the link to the open step of a built-in lesson or example, with the note. */
function useStepLink(): string | undefined {
  const { lessonLink } = useActions();
  const note = useAppState(outgoingNote);
  return useAppState(({ lesson }) =>
    hasLink(lesson) ? lessonLink(lesson.name, lesson.stepIndex) + noteFragment(note) : undefined,
  );
}

function LinkPart({ address, isStale, playing, onPlaying, copy }: LinkPartProps): JSX.Element {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const [qr, setQr] = useState(false);
  return (
    <section>
      <h3>{labels.link}</h3>
      <p>{labels.linkExplained}</p>
      <Row as="fieldset" wrap>
        <legend className="visually-hidden">{labels.opens}</legend>
        {([false, true] as const).map((runs) => (
          <label key={String(runs)} className="check">
            <input
              type="radio"
              name="share-time"
              checked={playing === runs}
              onChange={() => onPlaying(runs)}
            />
            <span>{runs ? labels.running : labels.paused}</span>
          </label>
        ))}
      </Row>
      <Row wrap>
        <AddressField value={address} label={labels.link} />
        <Button variant="primary" disabled={isStale} onClick={() => copy(address)}>
          {messages.share.copyLink}
        </Button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
      </Row>
      {qr && address.length <= QR_TEXT_MAX && (
        <QrCode text={address} label={labels.qrLabel} onClose={() => setQr(false)} />
      )}
      {qr && address.length > QR_TEXT_MAX && (
        <p className="share-note">{labels.qrTooLong(address.length)}</p>
      )}
    </section>
  );
}

function FilesPart({
  shared,
  isStale,
  onSaveTrace,
}: {
  readonly isStale: boolean;
  readonly shared: ExportedRun;
  readonly onSaveTrace: () => void;
}): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const { name, seed, branches, isCut } = shared.contents;
  const hasMore = useAppState((state) => state.branches.length > branches);
  return (
    <section>
      <h3>{labels.files}</h3>
      {shared.isUnchangedLesson ? (
        <p>{labels.notARun}</p>
      ) : (
        <p className={isCut ? 'share-note' : undefined}>
          {isCut ? labels.fileCut : labels.fileHas(branches, hasMore)}
        </p>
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

/** Exports recent history as diagrams or text. */
function ToolsPart({
  copy,
  act,
}: {
  readonly copy: (text: Promise<string>) => Promise<void>;
  readonly act: (work: () => Promise<void>) => void;
}): JSX.Element {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const { history } = useQueries();
  const { playground } = usePage();
  const nameOf = (lane: string): string => clientName(lane, messages);
  const selected = useAppState((state) => state.selected);
  const related = useAppState((state) => state.related);
  const only = selectionFilter(selected, related);
  const known = async (): Promise<{ readonly found: SpaceTimeData; readonly now: number }> => {
    const now = playground.store.getState().frame?.now ?? 0;
    const found = await history({
      from: Math.max(0, now - EXPORT_RANGE_MICROS),
      to: now,
      heartbeats: false,
    });
    if (found.members.length === 0) throw new Error(labels.noHistory);
    return { found, now };
  };
  const svg = async (): Promise<string> => {
    const { found, now } = await known();
    const { diagramSvg } = await import('#web/features/export/diagram-picture.tsx');
    const { timeline } = playground.store.getState();
    return diagramSvg({ history: found, timeline, now, busy: BUSY, messages, nameOf });
  };
  const mermaid = async (): Promise<string> => {
    const { found, now } = await known();
    const from = Math.max(0, now - EXPORT_RANGE_MICROS);
    return formatMermaid(found, { from, to: now, only, messages, nameOf });
  };
  const exports: readonly (readonly [string, () => Promise<void>])[] = [
    [labels.svg, async () => saveFile('space-time.svg', await svg(), 'image/svg+xml')],
    [
      labels.png,
      async () => {
        const { svgToPng } = await import('#web/features/export/standalone-svg.ts');
        saveFile('space-time.png', await svgToPng(await svg()));
      },
    ],
    [only === undefined ? labels.mermaid : labels.mermaidOfSelection, () => copy(mermaid())],
    [
      labels.shiviz,
      async () => saveFile('shiviz.log', formatShiviz((await known()).found, messages)),
    ],
  ];
  return (
    <section>
      <h3>{labels.tools}</h3>
      <p>{labels.stretch}</p>
      <Row wrap>
        {exports.map(([name, work]) => (
          <Button key={name} onClick={() => act(work)}>
            {name}
          </Button>
        ))}
      </Row>
    </section>
  );
}

function EmbedPart({
  address,
  isStale,
  copy,
}: {
  readonly isStale: boolean;
  readonly address: string;
  readonly copy: (text: string) => void;
}): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const [hasSide, setSide] = useState(true);
  const step = useStepLink();
  const html = useAppState((state) =>
    step ? lessonEmbedHtml(step) : runEmbedHtml(address, state, hasSide),
  );
  return (
    <section>
      <h3>{labels.embed}</h3>
      <p>{labels.embedExplained}</p>
      <Row wrap>
        <AddressField value={html} label={labels.embed} />
        <Button disabled={isStale} onClick={() => copy(html)}>
          {labels.copyEmbed}
        </Button>
      </Row>
      {!step && (
        <label className="check">
          <input type="checkbox" checked={hasSide} onChange={() => setSide(!hasSide)} />
          {labels.embedSide}
        </label>
      )}
    </section>
  );
}

/** Link to a lesson step, as copyable text or a QR code. */
function LessonLink({ copy }: { readonly copy: (text: string) => void }): JSX.Element | undefined {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const { showSheets } = useActions();
  const address = useStepLink();
  const lesson = useAppState((state) => state.lesson);
  const [qr, setQr] = useState(false);
  if (lesson === undefined || address === undefined) return undefined;
  return (
    <section>
      <h3>{messages.lesson.link}</h3>
      <p>{messages.lesson.linkExplained}</p>
      <Row wrap>
        <AddressField value={address} label={messages.lesson.link} />
        <Button variant="primary" onClick={() => copy(address)}>
          {messages.share.copyLink}
        </Button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
        <Button onClick={() => showSheets(lesson.name)}>{messages.lesson.paper}</Button>
      </Row>
      {qr && address.length <= QR_TEXT_MAX && (
        <QrCode text={address} label={messages.lesson.linkQr} onClose={() => setQr(false)} />
      )}
      {qr && address.length > QR_TEXT_MAX && <p className="share-note">{labels.stepQrTooLong}</p>}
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
  const { copy: copyText, sharedMoment, sharedRun, traceJson, setLoadFailed } = useActions();
  const generation = useAppState((state) => state.frame?.run.generation);
  const hasBranches = useAppState((state) => state.branches.length > 1);
  const isLesson = useAppState(({ lesson, detour }) => (lesson ?? detour) !== undefined);
  const [shared, setShared] = useState<ExportedRun>();
  /** The sensitive content of the trace, if it has more than the shared moment. */
  const [traceKinds, setTraceKinds] = useState<readonly SensitiveKind[]>();
  const kinds = traceKinds ?? shared?.contents.sensitive ?? [];
  const note = useAppState(outgoingNote);
  // Exporting a long run is slow, so typing starts the next export only after the previous one.
  const [request, setRequest] = useState({ note, isDone: false });
  if (request.isDone && request.note !== note) setRequest({ note, isDone: false });
  const isStale = !request.isDone;
  const [said, setSaid] = useState<ShareStatus>({ type: 'none' });
  const [playing, setPlaying] = useState(false);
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
    const trace = await traceJson();
    // The run goes on behind the dialog, so a client may have sent credentials since it was opened.
    const { sensitive } = (await sharedRun(playing)).contents;
    if (sensitive.length > kinds.length) setTraceKinds(sensitive);
    else saveFile('trace.json', trace, 'application/json');
  };
  useEffect(() => {
    let wanted = true;
    sharedMoment(playing).then(
      (found) => {
        if (!wanted) return;
        setShared(found);
        setRequest({ note: request.note, isDone: true });
      },
      (error: unknown) => {
        if (wanted)
          setSaid({
            type: 'failed',
            reason: errorMessage(error),
          });
      },
    );
    return () => {
      wanted = false;
    };
  }, [sharedMoment, generation, playing, request.note]);
  return (
    <Dialog title={labels.title}>
      <Stack gap={16} className="share">
        <SensitiveWarning kinds={kinds} />
        {(shared !== undefined || isLesson) && <NotePart />}
        <LessonLink copy={copy} />
        {shared !== undefined && (
          <p className="share-moment">
            {isLesson ? labels.copyMoment(shared.at) : labels.moment(shared.at)}
          </p>
        )}
        {hasBranches && <p className="share-note">{labels.onlyThisBranch}</p>}
        {shared?.address !== undefined && (
          <LinkPart
            isStale={isStale}
            address={shared.address}
            playing={playing}
            onPlaying={setPlaying}
            copy={copy}
          />
        )}
        {shared !== undefined && shared.address === undefined && (
          <p className="share-note">{labels.linkTooLong(shared.length)}</p>
        )}
        <Row wrap>
          <CommandButton id="export" variant="outline">
            {messages.controls.commands.export}
          </CommandButton>
          <p>{labels.exportExplained}</p>
        </Row>
        {shared !== undefined && (
          <FilesPart isStale={isStale} shared={shared} onSaveTrace={() => act(saveTrace)} />
        )}
        <p>
          <PageLink to={{ page: 'examples' }} className={buttonClass()}>
            {messages.controls.commands.scenarios}
          </PageLink>
        </p>
        <ToolsPart copy={copy} act={act} />
        {shared?.address !== undefined && (
          <EmbedPart isStale={isStale} address={shared.address} copy={copy} />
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
