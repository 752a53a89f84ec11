/**
 * A one-sentence caption of the latest event. Its space is always reserved, and it changes only
 * when something happens.
 */

import { useMemo, useSyncExternalStore, type JSX } from 'react';
import { isPosition, type PlaygroundState } from '#web/store/state.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { askWhy } from '#web/shared/commands/reveal-panel.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { requestGist, shortRequestLabel } from '#web/features/client/request-gist.ts';
import { WhyLink } from '#web/features/client/RequestStatus.tsx';
import { isAboutOutage, subjectOf } from '#web/features/cluster/caption-subject.ts';
import { earlierFailure } from '#web/features/cluster/earlier-failure.ts';
import { SentenceText } from '#web/shared/glossary/SentenceText.tsx';
import { categoryOf } from '#web/features/cluster/latest-result.ts';
import { useShrinkToFit } from '#web/shared/hooks/use-shrink-to-fit.ts';
import {
  EMPTY_CAPTION,
  updateCaption,
  type CaptionEvent,
} from '#web/features/cluster/newest-event.ts';
import { GlossaryText } from '#web/shared/glossary/GlossaryText.tsx';
import { clientName } from '#web/shared/text/client-name.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import type { Playground } from '#web/store/playground.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import { withCode, type MarkCode } from '#i18n/sentence-code.ts';
import { toPlainText } from '#base/text/text-span.ts';

/** Wall-clock interval for rechecking events that were held back. */
const POLL_MILLIS = 200;

function followCaption(
  store: Playground['store'],
): readonly [subscribe: (render: () => void) => () => void, read: () => CaptionEvent | undefined] {
  let caption = EMPTY_CAPTION;
  const update = ({ frame, feed, branches }: PlaygroundState): void => {
    if (frame === undefined) return;
    const input = {
      ...frame,
      generation: frame.run.generation,
      branch: currentBranch(branches),
      feed,
    };
    caption = updateCaption(caption, input, performance.now());
  };
  update(store.getState());
  const follow = (render: () => void): (() => void) => {
    const refresh = (): void => {
      update(store.getState());
      render();
    };
    refresh();
    const unsubscribe = store.subscribe(({ frame, feed }, before) => {
      if (frame !== before.frame || feed !== before.feed) refresh();
    });
    const timer = window.setInterval(refresh, POLL_MILLIS);
    return () => {
      unsubscribe();
      window.clearInterval(timer);
    };
  };
  return [follow, () => caption.event];
}

/** Returns the event to show in the caption. It changes in the same render as the frame. */
function useNewestEvent(): CaptionEvent | undefined {
  const { store } = usePage().playground;
  const [subscribe, read] = useMemo(() => followCaption(store), [store]);
  return useSyncExternalStore(subscribe, read, read);
}

function sentence(event: CaptionEvent, messages: LocaleMessages, code: MarkCode): string {
  if (event.type === 'fact')
    return messages.events.sentence(shortEventText(event.item, messages, code));
  if (event.type === 'outcome')
    return messages.caption.outcome(code(event.entry.label), event.isCommitted, event.lacking);
  const { from, to, kind } = event.message;
  return messages.caption[event.type](
    clientName(from, messages),
    clientName(to, messages),
    messages.kinds[kind],
  );
}

const LAST_STEPS = ['what-happened-small', 'what-happened-tall'];
/** An ordinary caption wraps first, so that a visitor can keep following the suggestions. */
const FITTING_STEPS = ['what-happened-wrapped', 'what-happened-alone', ...LAST_STEPS];
const FAILURE_STEPS = [
  'what-happened-alone',
  'what-happened-tight',
  'what-happened-wrapped',
  ...LAST_STEPS,
];

interface EventCaptionProps {
  /** Adds a failed write from the other side of a partition, in place of the Client panel. */
  readonly showsEarlier?: boolean;
}

export function EventCaption({ showsEarlier = false }: EventCaptionProps): JSX.Element {
  const messages = useMessages();
  const event = useNewestEvent();
  const { store, actions } = usePage().playground;
  const item = event?.type === 'fact' ? event.item : undefined;
  // A position is built behind partitions. Their removal is not an event for the audience.
  const isSetUp = useAppState(
    ({ frame, feed, lastCommand }) =>
      item?.fact.type === 'healed' &&
      frame !== undefined &&
      isPosition(frame) &&
      lastCommand === undefined &&
      feed.find(({ fact }) => fact.type === 'healed')?.id === item.id,
  );
  const told = (code: MarkCode): string =>
    event === undefined ? '' : sentence(event, messages, code);
  const text = withCode(isSetUp ? () => messages.caption.position : told);
  const subject = isSetUp ? undefined : subjectOf(event);
  const isFailure = item !== undefined && categoryOf(item) === 'failure';
  const earlier = useAppState((state) =>
    showsEarlier && !isFailure ? earlierFailure(state) : undefined,
  );
  const addition =
    earlier &&
    withCode((code) =>
      messages.caption.earlier(
        code(shortRequestLabel(earlier.input)),
        requestGist(earlier, messages),
      ),
    );
  const ref = useShrinkToFit(
    toPlainText([...text, ...(addition ?? [])]),
    isFailure ? FAILURE_STEPS : FITTING_STEPS,
  );
  return (
    <p ref={ref} className="what-happened" aria-label={messages.caption.label}>
      <GlossaryText text={text} />{' '}
      {subject !== undefined && (
        <Button
          variant="link"
          onClick={() =>
            askWhy(actions, isAboutOutage(item, store.getState()) ? undefined : subject)
          }
        >
          {messages.events.why}
        </Button>
      )}
      {earlier && addition && (
        <span className="what-happened-earlier">
          <SentenceText spans={addition} /> <WhyLink request={earlier} />
        </span>
      )}
    </p>
  );
}
