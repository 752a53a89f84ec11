/** Exports the current picture, or a clip of the run, the example or the lesson step. */

import { useCallback, useMemo, useState, type JSX } from 'react';
import { englishExport } from '#i18n/en/export.ts';
import {
  CLIP_MINUTES_MAX,
  CLIP_TOO_LARGE,
  CLIP_SPEEDS,
  type ClipSource,
  type ClipSpeed,
} from '#protocol/clip.ts';
import {
  openRenderer,
  type ClipRenderer,
  type PictureOptions,
} from '#web/features/export/clip-renderer.tsx';
import {
  clipSeconds,
  encodeClip,
  FORMATS,
  type ExportFormat,
} from '#web/features/export/encode-clip.ts';
import { SLIDE_CONTENTS, useAutomaticCaption } from '#web/features/export/Slide.tsx';
import { svgAddress } from '#web/features/export/standalone-svg.ts';
import { useTask, type TaskState } from '#web/features/export/use-task.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { CheckField, TextField } from '#web/shared/components/TextField.tsx';
import { useActions, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { NOTE_MAX } from '#protocol/shared-run.ts';
import type { ExportedPage } from '#web/store/actions/share-actions.ts';
import { outgoingNote, plainNote } from '#web/store/run-note.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** The length of the suggested range, in virtual µs. */
const SUGGESTED_MICROS = 10_000_000;
/** A preview waits this long for the next key in the caption, because drawings are queued. */
const TYPING_MILLIS = 200;

const toSeconds = (micros: number): number => Math.ceil(micros / 1000) / 1000;

/** Returns the choices for a clip, and its source unless they are invalid. */
function useClipFields({ frame, lesson, isCopy }: ExportedPage): {
  readonly fields: JSX.Element;
  readonly source: ClipSource | undefined;
  readonly hint: string;
} {
  const words = useMessages(englishExport);
  const { since = 0, now = 0, head = 0 } = frame ?? {};
  const end = Math.max(now, head);
  const [first, last] = [toSeconds(since), toSeconds(end)];
  // After rewinding, the user is at the start of something that they want to show.
  const start = now < head ? now : Math.max(since, now - SUGGESTED_MICROS);
  const [from, setFrom] = useState(String(toSeconds(start)));
  const [to, setTo] = useState(String(Math.min(last, toSeconds(start + SUGGESTED_MICROS))));
  const [speed, setSpeed] = useState<ClipSpeed>(1);
  // A lecture's run has no script for a whole step.
  const hasSteps = lesson !== undefined && lesson.run === undefined;
  // A whole step is played from its script, without the user's changes and to its end.
  const [isRange, setRange] = useState(!hasSteps || isCopy);
  const source = useMemo((): ClipSource | undefined => {
    if (!isRange) return { type: 'step', speed };
    const [a, b] = [Number(from), Number(to)];
    if (!(a >= first && a < b && b <= last)) return undefined;
    const until = Math.min(Math.round(b * 1e6), end);
    return { type: 'range', from: Math.round(a * 1e6), to: until, speed };
  }, [isRange, from, to, speed, first, last, end]);
  const fields = (
    <Row wrap align="end">
      {hasSteps && (lesson.guided === undefined || isCopy) && (
        <Segmented
          aria-label={words.part}
          value={isRange}
          options={[
            [false, words.whole],
            [true, words.range],
          ]}
          onChange={setRange}
        />
      )}
      {isRange && <TextField small label={words.from} value={from} onChange={setFrom} />}
      {isRange && <TextField small label={words.to} value={to} onChange={setTo} />}
      <Segmented
        aria-label={words.speed}
        value={speed}
        options={CLIP_SPEEDS.map((each) => [each, words.speeds[each]])}
        onChange={setSpeed}
      />
    </Row>
  );
  return { fields, source, hint: words.badRange(first, last) };
}

function useClip(source: ClipSource | undefined): TaskState<ClipRenderer | undefined> {
  const { playground } = usePage();
  const state = useTask(
    useCallback(
      async (signal: AbortSignal) => source && openRenderer(playground, source, signal),
      [playground, source],
    ),
  );
  // The previous clip is closed by now.
  return state.isPending ? { isPending: true } : state;
}

/** Returns the address of a clip's last frame. */
function usePreview(
  clip: ClipRenderer | undefined,
  picture: PictureOptions,
): TaskState<string | undefined> {
  return useTask(
    useCallback(
      async (signal: AbortSignal) => {
        if (picture.caption !== undefined)
          await new Promise((resolve) => setTimeout(resolve, TYPING_MILLIS));
        signal.throwIfAborted();
        return clip && svgAddress(await clip.draw(clip.frameCount - 1, picture));
      },
      [clip, picture],
    ),
  );
}

interface Job {
  readonly clip: ClipRenderer;
  readonly format: ExportFormat;
  readonly picture: PictureOptions;
  readonly name: string;
}

/** Encodes and downloads a file. Removing the job or closing the dialog cancels it. */
function useSaving(job: Job | undefined): {
  readonly progress: number | undefined;
  readonly saved: string | undefined;
  readonly error: string | undefined;
} {
  const [share, setShare] = useState(0);
  const { isPending, value, error } = useTask(
    useCallback(
      async (signal: AbortSignal) => {
        if (job === undefined) return undefined;
        setShare(0);
        const file = await encodeClip(job.clip, { ...job, signal, onProgress: setShare });
        signal.throwIfAborted();
        saveFile(job.name, file);
        return job.name;
      },
      [job],
    ),
  );
  return { progress: isPending ? job && share : undefined, saved: value, error };
}

function PictureFields({
  opened,
  picture,
  onChange,
}: {
  readonly opened: PlaygroundState;
  readonly picture: PictureOptions;
  readonly onChange: (picture: PictureOptions) => void;
}): JSX.Element {
  const words = useMessages(englishExport);
  const automatic = useAutomaticCaption(opened);
  const [text, setText] = useState(picture.caption ?? automatic);
  return (
    <>
      <Segmented
        aria-label={words.content}
        value={picture.content}
        options={SLIDE_CONTENTS.map((each) => [each, words.contents[each]])}
        onChange={(content) => onChange({ ...picture, content })}
      />
      <Segmented
        aria-label={words.theme}
        value={picture.theme}
        options={[
          ['light', words.light],
          ['dark', words.dark],
        ]}
        onChange={(theme) => onChange({ ...picture, theme })}
      />
      <CheckField
        label={words.caption}
        checked={picture.hasCaption}
        onChange={(hasCaption) => onChange({ ...picture, hasCaption })}
      />
      <div className="export-caption">
        <TextField
          label={words.captionText}
          value={text}
          maxLength={NOTE_MAX}
          placeholder={automatic}
          onChange={(typed) => {
            setText(typed);
            onChange({ ...picture, hasCaption: true, caption: plainNote(typed) });
          }}
        />
      </div>
    </>
  );
}

const fileNameOf = ({ lesson }: PlaygroundState, extension: string): string =>
  `${(!lesson?.run && lesson?.name) || 'etcd-playground'}${lesson?.guided ? `-step-${lesson.stepIndex + 1}` : ''}.${extension}`;

const extensionOf = async (format: ExportFormat) =>
  format === 'video'
    ? (await import('#web/features/export/video-encoder.ts')).findVideoFormat()
    : format;

export function ExportDialog(): JSX.Element {
  const words = useMessages(englishExport);
  // The run continues behind the dialog, which keeps the moment at which it was opened.
  const [opened] = useState(useActions().exportedPage);
  const [moment] = useState<ClipSource>({
    type: 'moment',
    at: opened.frame?.now,
    lesson: opened.lesson,
  });
  const [format, setFormat] = useState<ExportFormat>('png');
  const [picture, setPicture] = useState<PictureOptions>({
    theme: opened.theme,
    content: 'all',
    hasCaption: true,
    caption: outgoingNote(opened),
  });
  const [job, setJob] = useState<Job>();
  const isMoving = format === 'gif' || format === 'video';
  const { fields, source, hint } = useClipFields(opened);
  const [still, moving] = [useClip(moment), useClip(isMoving ? source : undefined)];
  const { value: clip, ...opening } = isMoving ? moving : still;
  const preview = usePreview(clip, picture);
  const file = useTask(useCallback(() => extensionOf(format), [format]));
  const extension = file.isPending ? undefined : file.value;
  const isJobCurrent = job?.clip === clip && job?.format === format && job.picture === picture;
  if (job !== undefined && !isJobCurrent) setJob(undefined);
  const { progress, saved, ...saving } = useSaving(job);
  const isSaving = progress !== undefined;
  const next =
    clip && extension && extension !== 'none'
      ? { clip, format, picture, name: fileNameOf(opened, extension) }
      : undefined;
  const error = [opening, preview, file, saving].find((each) => each.error !== undefined)?.error;
  const status = (): string => {
    if (error === CLIP_TOO_LARGE) return words.tooLarge;
    if (error !== undefined) return words.failed(error);
    if (isSaving) return words.saving;
    if (saved !== undefined) return words.saved(saved);
    if (opening.isPending) return words.preparing;
    if (clip === undefined) return source === undefined ? hint : words.tooLong(CLIP_MINUTES_MAX);
    if (!isMoving) return '';
    return clip.frameCount <= 2
      ? words.motionless
      : words.length(clipSeconds(clip), CLIP_MINUTES_MAX);
  };
  return (
    <Dialog title={words.title}>
      <Stack gap={12}>
        <Stack as="fieldset" disabled={isSaving}>
          <Row wrap gap={12} lineGap={8}>
            <Segmented
              aria-label={words.format}
              value={format}
              options={FORMATS.map((each) => [
                each,
                each === 'video' ? words.video : each.toUpperCase(),
              ])}
              onChange={setFormat}
            />
            <PictureFields opened={opened} picture={picture} onChange={setPicture} />
          </Row>
          {isMoving && fields}
        </Stack>
        {preview.value === undefined ? (
          <div className="export-preview" />
        ) : (
          <img
            className="export-preview"
            src={preview.value}
            alt={words.preview}
            aria-busy={preview.isPending}
          />
        )}
        <p className="export-note">
          {extension === undefined ? words.preparing : words.notes[extension]}
        </p>
        <Row gap={12} wrap>
          {/* One button keeps the focus. A double click must not cancel the export that it starts. */}
          <Button
            variant="primary"
            disabled={next === undefined}
            onClick={({ detail }) => detail < 2 && setJob(isSaving ? undefined : next)}
          >
            {isSaving ? words.cancel : words.save}
          </Button>
          <p role="status">{status()}</p>
          {isSaving && (
            <progress className="export-progress" aria-label={words.progress} value={progress} />
          )}
        </Row>
      </Stack>
    </Dialog>
  );
}
