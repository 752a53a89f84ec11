/** Reads the stored values that accompany a frame. */

import { isRunning } from '#base/process-status.ts';
import type { KeyCopiesQuery } from '#protocol/data/key-copies.ts';
import type { StoredValues } from '#protocol/data/stored-values.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { readKeyCopies } from '#runtime/client-panel/read-key-copies.ts';
import { readMemberStates } from '#runtime/client-panel/read-member-states.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { RunPicture } from '#protocol/lesson-picture.ts';
import type { TranscriptLog } from '#runtime/client-panel/transcript-log.ts';

type PicturedRun = ReadableRun & { readonly requests: { readonly transcript: TranscriptLog } };

/** Returns the run's own picture, unless a lesson has one. */
export type OwnPictureReader = (
  lesson: LessonView | undefined,
  hasJumped: boolean,
) => RunPicture | undefined;

const picturedKey = (lesson: LessonView | undefined): string | undefined =>
  (lesson?.guided ?? lesson?.illustration)?.picture.valueKey;

async function readHasAuth(run: ReadableRun): Promise<boolean | undefined> {
  const running = run.sim.core.slots.filter(isRunning);
  const answers = await Promise.all(running.map(({ actor }) => run.ask(actor, { type: 'auth' })));
  const known = answers.flatMap((answer) => answer?.enabled ?? []);
  return known.length === 0 ? undefined : known.includes(true);
}

export async function readStoredValues(
  run: PicturedRun,
  lesson: LessonView | undefined,
  own: RunPicture | undefined,
  query?: KeyCopiesQuery,
): Promise<StoredValues> {
  const key = own === undefined ? picturedKey(lesson) : own.picture.valueKey;
  return {
    illustration: own && { ...own, highlights: [], transcript: run.requests.transcript.entries },
    table: query && (await readKeyCopies(run, query)),
    pictured: key === undefined ? undefined : await readMemberStates(run, key),
  };
}

/** Returns no member until one has data, so that startup waits for no reads. */
function comparedMember({ members, headline }: Frame, chosen?: string): string | undefined {
  const written = members.find(({ revision }) => revision > 1);
  return written && (chosen ?? (headline.type === 'leader' ? headline.leader : written.name));
}

/** Mutable; owned by the session's page updates. */
export class StoredValuesReader {
  query: KeyCopiesQuery | undefined;
  #version = '';
  readonly #ownPicture: OwnPictureReader;

  constructor(ownPicture: OwnPictureReader) {
    this.#ownPicture = ownPicture;
  }

  /**
   * Returns undefined if nothing can have changed since the last call, as after a heartbeat.
   * @param hasJumped whether a different run, branch or time is now displayed
   */
  async readChanged(
    run: PicturedRun,
    frame: Frame,
    lesson: LessonView | undefined,
    hasJumped: boolean,
  ): Promise<StoredValues | undefined> {
    const query = this.query && { ...this.query, member: comparedMember(frame, this.query.member) };
    const own = this.#ownPicture(lesson, hasJumped);
    const version = JSON.stringify([
      query,
      own && [own, run.requests.transcript.version],
      picturedKey(lesson),
      run.sim.lastCommandAt,
      frame.members.map((each) => [
        each.life,
        each.isStarting,
        each.isLost,
        each.incarnation,
        each.applied,
        each.revision,
        each.compactRevision,
      ]),
    ]);
    if (version === this.#version && !hasJumped) return undefined;
    this.#version = version;
    const [values, hasAuth] = await Promise.all([
      readStoredValues(run, lesson, own, query),
      // Only a command can enable it, so startup waits for no reads.
      run.sim.commandCount > 0 || frame.members.some(({ revision }) => revision > 1)
        ? readHasAuth(run)
        : false,
    ]);
    return { ...values, hasAuth };
  }
}
