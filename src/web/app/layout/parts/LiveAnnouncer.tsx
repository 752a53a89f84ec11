/** Announces elections, commits and faults to screen readers, at a rate that users can follow. */

import { useEffect, useRef, useState, type JSX } from 'react';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { viewerOf } from '#protocol/lesson.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { useAppState, usePage, useMessages } from '#web/shared/hooks/playground-context.ts';
import { foldActions } from '#web/shared/text/fold-actions.ts';
import { longEventText } from '#web/shared/text/event-text.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';

/** Wall-clock milliseconds between announcements. */
const PAUSE = 4_000;
/** Maximum sentences per announcement. The newest are kept. */
const SENTENCES_MAX = 4;

const ANNOUNCED_EVENTS: ReadonlySet<FeedEvent['type']> = new Set<FeedEvent['type']>([
  'became-candidate',
  'became-leader',
  'stepped-down',
  'committed',
  'truncated',
  'snapshot-applied',
  'started',
  'killed',
  'frozen',
  'thawed',
  'wiped',
  'crashed',
  'stopped',
  'partitioned',
  'healed',
  'link-changed',
  'action',
  'violated',
  'request-waiting',
  'request-resumed',
  'read-stale',
  'request-failed',
  'write-settled',
  'lease-expired',
]);

/** Builds an announcement of a few sentences at most, including only the latest commit. */
export function narration(items: readonly FeedItem[], messages: LocaleMessages): string {
  const worth = items.filter(({ fact }) => ANNOUNCED_EVENTS.has(fact.type));
  const lastCommit = worth.findLast(({ fact }) => fact.type === 'committed');
  const sentences = worth
    .filter((item) => item.fact.type !== 'committed' || item === lastCommit)
    .slice(-SENTENCES_MAX)
    .map((item) => longEventText(item, messages));
  return messages.spoken(sentences);
}

/** The last announced event and its run. */
export interface AnnouncementCursor {
  readonly generation: number;
  readonly branch?: number | undefined;
  readonly seq: number;
}

/**
 * Returns the events not yet announced. A new run, another branch or a rewind reuses sequence
 * numbers, so the whole feed counts as new.
 */
export function unannouncedEvents(
  feed: readonly FeedItem[],
  { generation, branch, seq }: AnnouncementCursor,
  heard: AnnouncementCursor,
): readonly FeedItem[] {
  return generation !== heard.generation || branch !== heard.branch || seq < heard.seq
    ? feed
    : feed.filter((item) => item.seq > heard.seq);
}

/** Returns false on other pages, before a lesson arrives, and in a single member's view. */
export const showsEvents = ({ route, lesson, lessonOpening }: PlaygroundState): boolean =>
  route.page === 'playground' &&
  lessonOpening === undefined &&
  (lesson === undefined || viewerOf(lesson) === undefined);

export function LiveAnnouncer(): JSX.Element {
  const messages = useMessages();
  const { playground } = usePage();
  const heard = useRef<AnnouncementCursor>({ generation: -1, seq: -1 });
  const [text, setText] = useState('');
  // A screen reader can still browse to an announcement after its run has left the screen.
  if (!useAppState(showsEvents) && text !== '') setText('');
  useEffect(() => {
    const timer = window.setInterval(() => {
      const state = playground.store.getState();
      if (!showsEvents(state)) return;
      const { feed, frame, branches } = state;
      const now = {
        generation: frame?.run.generation ?? -1,
        branch: currentBranch(branches),
        seq: feed.at(-1)?.seq ?? -1,
      };
      const next = narration(unannouncedEvents(foldActions(feed), now, heard.current), messages);
      heard.current = now;
      if (next !== '') setText(next);
    }, PAUSE);
    return () => {
      window.clearInterval(timer);
    };
  }, [playground, messages]);
  return (
    <div
      className="visually-hidden"
      role="log"
      aria-live="polite"
      aria-label={messages.controls.narrator}
    >
      {text}
    </div>
  );
}
