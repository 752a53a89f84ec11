/**
 * The page for a remote cluster, which runs no engine. The caller supplies the function that
 * handles its queries.
 */

import { StrictMode, type JSX } from 'react';
import { createRoot } from 'react-dom/client';
import { SAMPLES_MAX } from '#web/features/remote/sample-history.ts';
import { showLanguage } from '#web/store/shown-language.ts';
import type { SimController, TerminalEvent, Update } from '#protocol/controller.ts';
import {
  ATTACHED_PATH,
  parseWithBytes,
  stringifyWithBytes,
  type CopyResponse,
  type CopyQuery,
  type EtcdctlResponse,
  type EtcdctlQuery,
  type RemoteStatusQuery,
  type RemoteClusterView,
} from '#protocol/remote.ts';
import type { DataResponse, DataQuery, DataSource } from '#protocol/data/data.ts';
import type { Frame } from '#protocol/frame.ts';
import { missesChange, type RunState } from '#web/store/data-state.ts';
import { createPlayground, type Playground } from '#web/store/playground.ts';
import { RemoteClusterPage } from '#web/features/remote/RemoteClusterPage.tsx';
import { remoteFrame } from '#web/features/remote/remote-frame.ts';
import { remoteDataSource } from '#web/features/remote/remote-data-source.ts';
import { ErrorBoundary, LoadFailureMessage } from '#web/shared/components/ErrorBoundary.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { openCopy } from '#web/app/cluster-copy.ts';
import { confirmLeaving } from '#web/app/confirm-leaving.ts';
import { PREFERS_DARK, syncDocument } from '#web/app/sync-document.ts';
import { localPreferences } from '#web/app/local-preferences.ts';
import { HttpError, RemoteCommandRunner } from '#web/app/remote-command-runner.ts';
import { createSampleStore } from '#web/app/sample-store.ts';

const nothing = { answer: new Promise<never>(() => undefined), end: () => undefined };
const now = (): number => Math.round(performance.now() * 1000);

const updateOf = (frame: Frame, terminal: readonly TerminalEvent[] = []): Update => ({
  frame,
  terminal,
  feed: [],
  feedReset: false,
  isRealCluster: true,
  notices: [],
  timeline: undefined,
  branches: undefined,
  bookmarks: undefined,
  breakpoints: undefined,
  stopped: undefined,
  opened: undefined,
  lesson: undefined,
  takeover: undefined,
});

/** Sends a query to the remote cluster. */
export type QueryCluster = (
  query: RemoteStatusQuery | CopyQuery | EtcdctlQuery | DataQuery,
) => Promise<unknown>;

/** A page for remote clusters. */
export interface RemotePageHandle {
  readonly render: (content: JSX.Element) => void;
  /**
   * Shows a cluster.
   * @param home URL of the playground.
   * @param form URL of the connection form, if the page has one.
   */
  readonly show: (ask: QueryCluster, home: string, form?: string) => void;
}

export function openRemotePage(element: HTMLElement): RemotePageHandle {
  const root = createRoot(element);
  let execute: SimController['execute'] = async () => undefined;
  const controller: Pick<SimController, 'execute' | 'interrupt'> = {
    execute: (terminal, line) => execute(terminal, line),
    interrupt: async () => undefined,
  };
  const playground = createPlayground({
    controller: controller as SimController, // this page uses no other controller methods
    storage: localPreferences(),
    languages: navigator.languages,
    prefersDark: PREFERS_DARK.matches,
    checkSketch: () => nothing,
    findDecision: () => nothing,
    judgeHistory: () => nothing,
    readSnapshot: () => nothing,
    diagnoseFiles: () => nothing,
    lessons: { text: async () => undefined },
    wall: () => performance.now(),
    copy: async () => false,
    addressWith: (fragment) => `#${fragment}`,
    openTab: () => undefined,
  });
  const ticker = createFrameTicker(playground.clock);
  const render = (content: JSX.Element): void =>
    showLanguage(playground.store.getState().language, () =>
      root.render(
        <StrictMode>
          <PlaygroundContext value={{ playground, ticker }}>
            <LoadFailureMessage />
            <ErrorBoundary>{content}</ErrorBoundary>
          </PlaygroundContext>
        </StrictMode>,
      ),
    );
  syncDocument(playground);
  confirmLeaving(playground);
  return {
    render,
    show: (ask, home, form) => {
      const page = pageOf(playground, ask);
      const kept = createSampleStore(SAMPLES_MAX);
      execute = page.lines.execute;
      render(
        <RemoteClusterPage
          look={page.look}
          kept={kept}
          form={form}
          sourceOf={page.sourceOf}
          agreement={page.lines}
          copy={page.copy}
          openCopy={(text) => openCopy(home, text)}
        />,
      );
    },
  };
}

/** Creates the data sources for one cluster's page. */
function pageOf(playground: Playground, ask: QueryCluster) {
  const lines = new RemoteCommandRunner(
    async (query) => (await ask(query)) as EtcdctlResponse, // the server is from the same build
    (events) => {
      const { frame } = playground.store.getState();
      if (frame !== undefined)
        playground.actions.receive(updateOf({ ...frame, now: now() }, events));
    },
  );
  const busyRuns = (): readonly RunState[] =>
    playground.store.getState().data.runs.filter(({ output }) => output.busy);
  let seen: RemoteClusterView | undefined;
  const clusterIds: string[] = [];
  const look = async (): Promise<RemoteClusterView> => {
    // The server is from the same build.
    const cluster = (await ask({ type: 'look' })) as RemoteClusterView;
    // A different cluster at the same address counts as a new run.
    if (cluster.id !== '' && cluster.id !== clusterIds.at(-1)) {
      clusterIds.push(cluster.id);
      for (const { terminal } of busyRuns()) lines.cancel(terminal, 'other-cluster');
    }
    playground.actions.receive(updateOf(remoteFrame(cluster, now(), clusterIds.length)));
    seen = cluster;
    return cluster;
  };
  // The server is from the same build.
  const copy = async (query: CopyQuery): Promise<CopyResponse> =>
    (await ask(query)) as CopyResponse;
  const askData = async (query: DataQuery): Promise<DataResponse> => {
    // The server is from the same build.
    const answer = (await ask(query)) as DataResponse;
    // A confirmation outlives the view that opened it, so check it against every read.
    for (const { terminal, put } of busyRuns())
      if (answer.type === 'range' && put !== undefined && missesChange(put, answer.keys))
        lines.cancel(terminal, 'repeated-revision');
    return answer;
  };
  const sourceOf = (mayWrite: boolean): DataSource =>
    remoteDataSource(askData, mayWrite, () => seen, now);
  return { lines, look, copy, sourceOf };
}

/** Shows the remote cluster page served by `etcd-playground`, which queries only that server. */
export function showRemoteCluster(element: HTMLElement, secret: string): void {
  // Keep the rest of the URL, which sets the client ports for a copy of the cluster.
  const home = new URL(location.href);
  home.searchParams.delete('attached');
  openRemotePage(element).show(async (query) => {
    const response = await fetch(`.${ATTACHED_PATH}?secret=${encodeURIComponent(secret)}`, {
      method: 'POST',
      body: stringifyWithBytes(query),
    });
    const text = await response.text();
    if (!response.ok) throw new HttpError(response.status, text);
    return parseWithBytes(text);
  }, home.pathname + home.search);
}
