/**
 * Produces the data behind the drawings, with the page's own functions. This is cheap enough for
 * every frame, and covers parts that the checks in `rendered` do not read.
 */

import { summarizeCluster, type ClusterSummary } from '#i18n/cluster-summary.ts';
import { english } from '#i18n/en/page.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import type { KeyCopies } from '#protocol/data/key-copies.ts';
import { labelsAt } from '#protocol/example-labels.ts';
import type { FaultRow, RequestRow } from '#protocol/examples.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, TallyView } from '#protocol/frame.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { isAtStepEnd, showsRules, viewerOf, type LessonView } from '#protocol/lesson.ts';
import { namedRefusals, ruleQueryOf, stepRules } from '#protocol/step-ending.ts';
import type { ControllerMethods } from '#runtime/calls.ts';
import {
  drawnClients,
  USUAL_DETAILS,
  type ClusterData,
  type SceneOptions,
} from '#web/features/cluster/drawing/cluster-data.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { withFailure } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import {
  EMPTY_CAPTION,
  updateCaption,
  type CaptionEvent,
} from '#web/features/cluster/newest-event.ts';
import { clientTexts } from '#web/features/course/picture/drawing/client-text.ts';
import { stepTallies } from '#web/features/course/picture/drawing/lesson-flights.ts';
import { memberNotes } from '#web/features/course/picture/drawing/member-text.ts';
import {
  clientsWithOutcomes,
  faultRows,
  requestRows,
} from '#web/features/examples/picture/request-history.ts';
import { membersApplying, rankRules } from '#web/features/rules/rank-rules.ts';
import {
  timelineScene,
  type TimelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { RuleBadge } from './rule-claims.ts';
import type { KeptTally } from './tally-claims.ts';

/** Everything that is drawn for one frame. A part that the layout lacks is undefined or empty. */
export interface DrawnPage {
  readonly frame: Frame;
  readonly lesson: LessonView | undefined;
  readonly cluster: ClusterViewScene | undefined;
  readonly tallies: readonly TallyView[];
  readonly keptTallies: readonly KeptTally[];
  readonly timeline: TimelineScene | undefined;
  readonly status: ClusterSummary | undefined;
  readonly caption: CaptionEvent | undefined;
  readonly badges: readonly RuleBadge[];
  readonly requests: readonly RequestRow[];
  readonly faults: readonly FaultRow[];
  readonly keyTable: KeyCopies | undefined;
}

const WORDS = { page: english, picture: englishPicture };
const SIZE = { width: 900, height: 480, messages: english };
/** The side panels are expensive to query, so they are open in one of this many frames. */
const PANEL_PERIOD = 25;
/** Wall-clock time between frames, as in slow motion. */
const FRAME_MILLIS = 100;
/** The period that the Rules tab describes, in heartbeats. */
const RULES_PERIOD = 20;
const MICROS_AS_PIXELS = Object.assign((at: number) => at, {
  invert: (x: number) => x,
  ticks: () => [],
});

/** Returns a function that keeps its last result while the key is the same, as the page does. */
function lastResult<T>(): (key: unknown, compute: () => T) => T {
  let last: { readonly key: unknown; readonly result: T } | undefined;
  return (key, compute) => {
    if (last === undefined || last.key !== key) last = { key, result: compute() };
    return last.result;
  };
}

/** Mutable. Keeps the state that the page's components keep between frames. */
export class PagePainter {
  readonly #controller: ControllerMethods;
  #caption = EMPTY_CAPTION;
  #count = 0;
  readonly #lastCluster = lastResult<ClusterViewScene>();
  readonly #lastTimeline = lastResult<TimelineScene>();

  constructor(controller: ControllerMethods) {
    this.#controller = controller;
  }

  async draw(state: PlaygroundState): Promise<DrawnPage> {
    const { frame, lesson } = state;
    if (frame === undefined) throw new Error('the page has no frame yet');
    this.#count++;
    return lesson?.guided === undefined
      ? this.#playground(frame, state)
      : this.#guided(frame, state.feed, lesson, lesson.guided);
  }

  #cluster(data: ClusterData, options: SceneOptions): ClusterViewScene {
    const steady = data.members.map((each) => ({
      ...each,
      log: 0,
      progress: 0,
      timer: !each.timer,
    }));
    const key = JSON.stringify([
      { ...data, members: steady },
      options.details,
      options.hidesVerdict,
    ]);
    return this.#lastCluster(key, () => clusterViewScene(data, options));
  }

  /** Draws the playground, with the additions of an example. */
  async #playground(frame: Frame, { lesson, feed, timeline }: PlaygroundState): Promise<DrawnPage> {
    const { members, membership, links, partition, now, run } = frame;
    const view = lesson?.illustration;
    const words = { ...englishPicture.client, waiting: english.stage.waiting };
    const requests = requestRows(view?.transcript ?? [], frame, words);
    const faults = view === undefined ? [] : faultRows(timeline, now);
    const cutAt = partition.length > 1 ? faults.findLast(({ kind }) => kind === 'cut')?.at : 0;
    const idle = drawnClients(frame, english);
    const clients = view === undefined ? idle : clientsWithOutcomes(idle, requests, cutAt);
    const input = { ...frame, generation: run.generation, feed };
    this.#caption = updateCaption(this.#caption, input, this.#count * FRAME_MILLIS);
    const hasPanels = this.#count % PANEL_PERIOD === 0 || lesson?.phase === 'standing';
    const applied = hasPanels ? (await this.#controller.ruleActivity({})).applied : [];
    const since = now - RULES_PERIOD * run.heartbeatMicros;
    const member = members[this.#count % members.length]?.name ?? '';
    return {
      frame,
      lesson,
      cluster: this.#cluster(
        { members, membership, links, partition, clients },
        { ...SIZE, details: USUAL_DETAILS, hidesVerdict: run.ignoresQuorum === true },
      ),
      tallies: (frame.tallies ?? []).map((tally) => withFailure(tally, feed)),
      keptTallies: labelsAt(view, now).flatMap(({ tally, at }) => (tally ? { ...tally, at } : [])),
      // The page lays out the bands ahead of the playhead too.
      timeline: this.#lastTimeline(timeline, () =>
        timelineScene(timeline, now, 1e12, 1e12, 0, [], MICROS_AS_PIXELS),
      ),
      status: summarizeCluster(frame),
      caption: this.#caption.event,
      badges: rankRules(applied).map((rule) => ({
        rule,
        members: membersApplying(applied, rule),
        since,
        entry: undefined,
      })),
      requests,
      faults,
      keyTable: hasPanels ? await this.#controller.keyCopies({ member, key: '' }) : undefined,
    };
  }

  /** Draws a step of a guided lesson, which is also a slide of a lecture. */
  async #guided(
    frame: Frame,
    feed: readonly FeedItem[],
    lesson: LessonView,
    guided: GuidedView,
  ): Promise<DrawnPage> {
    const { members, membership, links, partition, run } = frame;
    const { picture, highlights, ending } = guided;
    const { details, hasCluster } = picture;
    const seenBy = viewerOf(lesson);
    const refusals = namedRefusals(lesson.phase === 'asking' ? [] : ending.tallies, members, feed);
    const context = {
      members,
      membership,
      picture,
      words: WORDS,
      isRoomy: true,
      highlights,
      refusals,
    };
    const notes = Object.fromEntries(
      members.map((each) => [each.name, memberNotes(each, context)]),
    );
    const clients = clientTexts(frame, guided, WORDS);
    const entries = highlights.flatMap(({ kind, index }) =>
      kind === 'entry' ? (index ?? []) : [],
    );
    const tallies = hasCluster ? stepTallies(lesson, guided, frame, feed) : [];
    return {
      frame,
      lesson,
      cluster: hasCluster
        ? this.#cluster(
            { members, membership, links, partition, seenBy, clients, notes },
            { ...SIZE, details, noteLines: 1, hidesVerdict: run.ignoresQuorum === true },
          )
        : undefined,
      tallies: tallies.map((tally) => withFailure(tally, feed)),
      keptTallies: [],
      timeline: undefined,
      status: undefined,
      caption: undefined,
      badges: showsRules(lesson) ? await this.#stepBadges(frame, lesson, guided, entries) : [],
      requests: [],
      faults: [],
      keyTable: undefined,
    };
  }

  async #stepBadges(
    { now, members }: Frame,
    lesson: LessonView,
    { rules, ending }: GuidedView,
    highlighted: readonly number[],
  ): Promise<readonly RuleBadge[]> {
    const among = stepRules(rules?.added ?? [], ending);
    if (among.length === 0) return [];
    const { recent } = await this.#controller.ruleActivity({ ...ruleQueryOf(ending), among });
    const counted = ending.tallies.flatMap((each) => (each.subject === 'entry' ? each.index : []));
    const newest = Math.max(0, ...members.map(({ commit }) => commit));
    const entry = [...ending.copies, ...counted, ...highlighted][0] ?? newest;
    return among.map((rule) => ({
      rule,
      members: membersApplying(recent, rule),
      since: ending.since,
      entry: isAtStepEnd(lesson, now) ? entry : undefined,
    }));
  }
}
