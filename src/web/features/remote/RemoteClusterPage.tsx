/** Remote cluster page: member ring, member status, sample history and data views. */

import { useEffect, useMemo, useRef, useState, type JSX, type PropsWithChildren } from 'react';
import type { RemoteClusterView } from '#protocol/remote.ts';
import type { DataSource } from '#protocol/data/data.ts';
import { englishRemote } from '#i18n/en/remote.ts';
import { buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { ConfirmCommand, type PendingConfirmations } from '#web/features/remote/ConfirmCommand.tsx';
import { CopyForm, type CopyActions } from '#web/features/remote/CopyForm.tsx';
import { PageTools } from '#web/features/remote/PageTools.tsx';
import { leaderOf } from '#web/features/remote/remote-frame.ts';
import { RemoteMembers, EndpointErrors, Warnings } from '#web/features/remote/RemoteMembers.tsx';
import { RemoteRing } from '#web/features/remote/RemoteRing.tsx';
import {
  EMPTY_SAMPLE_HISTORY,
  withEarlierSamples,
  withSample,
  type SampleStore,
  type SampleHistory,
} from '#web/features/remote/sample-history.ts';
import { SampleTimeline } from '#web/features/remote/SampleTimeline.tsx';
import { DataViews } from '#web/features/data/DataViews.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { statusOf } from '#web/store/data-state.ts';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import {
  PlaygroundContext,
  usePage,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useSingleAction } from '#web/shared/hooks/use-single-action.ts';
import '#web/shared/styles/forms.css';
import '#web/features/remote/remote.css';

/** Delay between a response and the next poll. */
const POLL_MILLIS = 2000;

interface PollState {
  readonly timeline: SampleHistory;
  readonly isServerDown: boolean;
}

/** Polls the cluster while the page is visible, and immediately after each command. */
function useCluster(look: () => Promise<RemoteClusterView>, kept: SampleStore): PollState {
  const [seen, setSeen] = useState<PollState>({
    timeline: EMPTY_SAMPLE_HISTORY,
    isServerDown: false,
  });
  const isBegun = useRef(false);
  const ended = useAppState(
    ({ data }) => data.runs.filter(({ output }) => !output.busy).at(-1)?.id,
  );
  useEffect(() => {
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const again = (): void => {
      if (!isOver) timer = setTimeout(ask, POLL_MILLIS);
    };
    const ask = (): void => {
      if (document.visibilityState === 'hidden') {
        again();
        return;
      }
      look()
        .then((cluster) => {
          if (isOver) return;
          const sample = { at: Date.now(), cluster };
          setSeen(({ timeline }) => ({
            timeline: withSample(timeline, sample),
            isServerDown: false,
          }));
          if (!isBegun.current)
            void kept
              .earlier(cluster)
              .then((earlier) =>
                setSeen((now) => ({ ...now, timeline: withEarlierSamples(now.timeline, earlier) })),
              );
          isBegun.current = true;
          void kept.keep(sample);
        })
        .catch(() => {
          if (!isOver) setSeen((before) => ({ ...before, isServerDown: true }));
        })
        .finally(again);
    };
    ask();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [look, kept, ended]);
  return seen;
}

/** Makes the cluster the data source of its children. */
function RemoteSource({
  sourceOf,
  mayWrite,
  children,
}: Pick<RemoteClusterPageProps, 'sourceOf'> &
  Pick<RemoteClusterView, 'mayWrite'> &
  PropsWithChildren): JSX.Element {
  const page = usePage();
  const context = useMemo(
    () => ({ ...page, playground: { ...page.playground, source: sourceOf(mayWrite) } }),
    [page, sourceOf, mayWrite],
  );
  return <PlaygroundContext value={context}>{children}</PlaygroundContext>;
}

export interface RemoteClusterPageProps extends CopyActions {
  readonly kept: SampleStore;
  /** URL of the connection form, if the page has one. */
  readonly form: string | undefined;
  /** Fetches the cluster status and makes it available to the data views. */
  readonly look: () => Promise<RemoteClusterView>;
  readonly sourceOf: (mayWrite: boolean) => DataSource;
  readonly agreement: PendingConfirmations;
}

export function RemoteClusterPage({
  look,
  kept,
  form,
  sourceOf,
  agreement,
  ...copying
}: RemoteClusterPageProps): JSX.Element {
  const messages = useMessages(englishRemote);
  const { name } = useMessages();
  useSingleAction();
  const { timeline, isServerDown } = useCluster(look, kept);
  const [at, setAt] = useState<number>();
  const newest = timeline.samples.at(-1)?.cluster;
  const past =
    at === undefined ? undefined : timeline.samples.find((sample) => sample.at === at)?.cluster;
  const cluster = past ?? newest;
  const leader = cluster === undefined ? undefined : leaderOf(cluster);
  const isAnswered = cluster?.members.some(({ status }) => status !== undefined) === true;
  const headline =
    cluster === undefined
      ? messages.connecting
      : !isAnswered
        ? messages.nobody
        : leader === undefined
          ? messages.noLeader
          : messages.leads(leader.name, leader.term);
  const lastRun = useAppState(({ data }) => data.runs.at(-1));
  const kind = newest?.mayWrite === true ? 'write' : 'read';
  return (
    <div className="attached">
      <header className="attached-header">
        <h1>{name}</h1>
        <strong className="attached-kind">{messages.title[kind]}</strong>
        <p className="headline" role="status">
          {headline}
        </p>
        {form !== undefined && (
          <a className={buttonClass('link')} href={form}>
            {messages.attach.change}
          </a>
        )}
        <PageTools />
      </header>
      <main>
        <p className="quiet">{messages.explained[kind]}</p>
        {isServerDown && (
          <p className="data-error" role="alert">
            {messages.lost}
          </p>
        )}
        {cluster !== undefined && <Warnings cluster={cluster} messages={messages} />}
        {cluster !== undefined && <EndpointErrors endpoints={cluster.endpoints} />}
        <div className="attached-parts">
          <Stack gap={12}>
            {cluster !== undefined && cluster.members.length > 0 && (
              <Card padding="normal">
                <RemoteRing cluster={cluster} messages={messages} />
                <RemoteMembers cluster={cluster} messages={messages} />
              </Card>
            )}
            <SampleTimeline
              timeline={timeline}
              shown={at}
              onShow={setAt}
              messages={messages.timeline}
            />
          </Stack>
          {past !== undefined && (
            <Card as="p" padding="normal" className="quiet">
              {messages.past}
            </Card>
          )}
          {/* The views close when no member responds, but a change still needs its result. */}
          {newest?.members.length === 0 && lastRun !== undefined && statusOf(lastRun) !== 'ok' && (
            <RemoteSource sourceOf={sourceOf} mayWrite={newest.mayWrite}>
              <RunLine run={lastRun} />
            </RemoteSource>
          )}
          {newest !== undefined && newest.members.length > 0 && (
            <Stack gap={12} hidden={past !== undefined}>
              <Card
                as="section"
                padding="normal"
                className="attached-views"
                aria-label={messages.data}
              >
                <ErrorBoundary>
                  <RemoteSource sourceOf={sourceOf} mayWrite={newest.mayWrite}>
                    <DataViews />
                  </RemoteSource>
                </ErrorBoundary>
              </Card>
              <CopyForm {...copying} messages={messages} />
            </Stack>
          )}
        </div>
      </main>
      <ConfirmCommand agreement={agreement} messages={messages.confirm} />
    </div>
  );
}
