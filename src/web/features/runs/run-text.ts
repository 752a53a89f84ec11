/** The text that describes a stored run. */

import type { englishRuns } from '#i18n/en/runs.ts';
import type { Language } from '#i18n/locales.ts';
import { localeOf } from '#i18n/registry/language.ts';
import { localizeLessonText } from '#i18n/registry/lesson-text.ts';
import { isFromLesson, type SavedRun } from '#protocol/saved-runs.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';

type Messages = typeof englishRuns;

function originOf(
  { origin: { type, title, isOwnRun } }: SavedRun,
  messages: Messages,
  language: Language,
): string {
  const text = typeof title === 'object' ? localizeLessonText(title, language)[1] : title;
  const origin = isOwnRun ? messages.copyOfRun : messages.origins[type];
  return text ? messages.titled(origin, text) : origin;
}

/** Returns the run's name, or its origin if it has none. */
export const runTitle = (run: SavedRun, messages: Messages, language: Language): string =>
  run.name === '' ? originOf(run, messages, language) : run.name;

/** Creating a format takes longer than rendering a row. */
const timeFormats = new Map<Language, Intl.DateTimeFormat>();

function formatDate(millis: number, language: Language): string {
  const format =
    timeFormats.get(language) ??
    new Intl.DateTimeFormat(localeOf(language).tag, { dateStyle: 'medium', timeStyle: 'short' });
  timeFormats.set(language, format);
  return format.format(millis);
}

const detailsOf = ({ details }: SavedRun, messages: Messages): readonly string[] =>
  details === undefined
    ? []
    : [
        messages.presets[details.preset],
        messages.seed(details.seed),
        messages.length(details.length),
        messages.branches(details.branches),
      ];

/** Returns the facts that the title leaves out. */
export function runFacts(run: SavedRun, messages: Messages, language: Language): readonly string[] {
  return [
    ...(run.name === '' ? [] : [originOf(run, messages, language)]),
    run.members === undefined ? messages.unreadable : messages.members(run.members),
    ...detailsOf(run, messages),
    ...(run.isStored
      ? [
          formatByteSize(run.bytes),
          run.isUndated ? messages.undated : messages.changed(formatDate(run.changedAt, language)),
        ]
      : []),
  ];
}

/** Says what a run has kept of its example or lesson, if it came from one. */
export const copyNote = (
  { origin, isUnchangedLesson }: SavedRun,
  messages: Messages,
): string | undefined =>
  isFromLesson(origin) && !isUnchangedLesson ? messages.lessonCopy(origin.copiedAt) : undefined;

/** Returns the reasons why the run may not be kept, or cannot be opened. */
export function runNotes(run: SavedRun, messages: Messages): readonly string[] {
  if (run.isUnchangedLesson) return [];
  const notes = run.openIn === 'other-tab' ? [messages.otherTab] : [];
  // A name would not help.
  if (run.refusal !== undefined) notes.push(messages.refused[run.refusal]);
  if (run.hasRealData && run.name === '') return [messages.realData, ...notes];
  return run.isStored || run.refusal !== undefined ? notes : [messages.notStored];
}
