/** Plays an example as the page does, and captures its subject at the key moment. */

import { assertDefined } from '#base/assert.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import type { ExamplePicture, ExampleSummary } from '#protocol/examples.ts';
import type { LessonPicture, TranscriptEntry } from '#protocol/lesson-picture.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { faultRows, requestRows } from '#web/features/examples/picture/request-history.ts';
import { firstViolation } from '#protocol/safety.ts';

/** The lines of text that fit below a card's picture. */
const LINES = 2;
/** The requests and faults that fit in a card's picture. */
const HISTORY_ROWS = 6;
const WORDS = { ...englishPicture.client, waiting: '' };

/** Keeps only the fields that a card draws, because the Examples page downloads every picture. */
async function pictureOf(
  { frame, controller }: Page,
  { objects, panel, details, valueKey }: LessonPicture,
): Promise<ExamplePicture> {
  const { now, members, links, partition, membership } = frame;
  if (objects !== undefined)
    return { type: 'objects', now, objects: await controller.objects(objects.slice(0, 1)) };
  const { values } = await controller.memberStates(valueKey);
  const isAgreed = new Set(Object.values(values).map((each) => JSON.stringify(each))).size <= 1;
  if (panel === 'log' && isAgreed)
    return {
      type: 'log',
      isSquare: details.includes('squares'),
      rows: members.map(({ name, life, lastIndex, commit, log }) => {
        const cells = log.cells.filter(({ index }) => index > log.bootstrapTo);
        return { name, life, lastIndex, commit, log: { ...log, cells } };
      }),
    };
  return {
    type: 'cluster',
    members: members.map(({ name, life, role, term, learner }) => ({
      name,
      life,
      role,
      term,
      learner,
    })),
    links: links.flatMap(({ from, to, cut }) => (cut ? { from, to, cut, note: '' } : [])),
    partition,
    membership,
    valueKey,
    values,
  };
}

/** Returns the last responses and crashes. They are etcd's own words, which need no translation. */
function outputOf(
  { frame }: Page,
  transcript: readonly TranscriptEntry[],
): ExampleSummary['output'] {
  return [
    ...requestRows(transcript, frame, WORDS)
      .filter(({ result }) => !Object.values(WORDS).includes(result))
      .map(({ request, result, state }) => ({
        source: request,
        text: result,
        isError: state === 'failed',
      })),
    ...frame.members.flatMap(({ name, life, crash = '' }) =>
      life === 'crashed'
        ? { source: name, text: crash.replace(/^member \w+ |\n.*/gs, ''), isError: true }
        : [],
    ),
  ];
}

/** Returns the last requests and faults of a single member, whose drawing is just a circle. */
function historyOf(
  { frame, timeline = [] }: Page,
  transcript: readonly TranscriptEntry[],
): ExamplePicture | undefined {
  if (frame.members.length > 1 || (frame.membership?.voters.length ?? 1) > 1) return undefined;
  const rows = [...faultRows(timeline, frame.now), ...requestRows(transcript, frame, WORDS)];
  return { type: 'history', rows: rows.toSorted((a, b) => a.at - b.at).slice(-HISTORY_ROWS) };
}

/**
 * Captures the end of an example's first step, or an earlier moment.
 * @param moment in virtual µs
 */
export async function captureExample(
  text: string,
  moment: number | undefined,
): Promise<Pick<ExampleSummary, 'picture' | 'violated' | 'output'>> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('example', text, 0);
  await page.controller.skipStep();
  const view = assertDefined(page.lesson?.illustration, 'a picture: in the header');
  const violated = firstViolation(page.frame.safety)?.property;
  const history = view.picture.objects ? undefined : historyOf(page, view.transcript);
  const output = history
    ? []
    : outputOf(page, view.transcript).slice(violated ? 1 - LINES : -LINES);
  if (moment !== undefined) await page.controller.seek(moment);
  const picture = history ?? (await pictureOf(page, view.picture));
  page.tab.close();
  return { picture, output, ...(violated && { violated }) };
}
