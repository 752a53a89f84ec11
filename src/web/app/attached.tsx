/**
 * The page for a remote cluster, which runs no engine. The caller supplies the function that
 * handles its queries.
 */

import { StrictMode, type JSX } from 'react';
import { createRoot } from 'react-dom/client';
import type { SimController, TerminalEvent, Update } from '#protocol/controller.ts';
import {
  ATTACHED_PATH,
  readWithBytes,
  textWithBytes,
  type CopyAnswer,
  type CopyQuery,
  type LineAnswer,
  type LineQuery,
  type LookQuery,
  type RealCluster,
} from '#protocol/remote.ts';
import type { DataAnswer, DataQuery, DataSource } from '#protocol/data/data.ts';
import type { Frame } from '#protocol/frame.ts';
import { createPlayground, type Playground } from '#web/store/playground.ts';
import { AttachedPage } from '#web/features/remote/AttachedPage.tsx';
import { realFrame } from '#web/features/remote/real-frame.ts';
import { realSource } from '#web/features/remote/real-source.ts';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { openCopy } from '#web/app/copy-of-cluster.ts';
import { DARK_SYSTEM, followPage } from '#web/app/follow-page.ts';
import { localPreferences } from '#web/app/local-preferences.ts';
import { RealLines } from '#web/app/real-lines.ts';
import { keptSamples } from '#web/app/seen-samples.ts';

const nothing = { answer: new Promise<never>(() => undefined), end: () => undefined };
const now = (): number => Math.round(performance.now() * 1000);

const updateOf = (frame: Frame, terminal: readonly TerminalEvent[] = []): Update => ({
  frame,
  terminal,
  feed: [],
  feedReset: false,
  notices: [],
  tape: undefined,
  branches: undefined,
  bookmarks: undefined,
  breakpoints: undefined,
  stopped: undefined,
  opened: undefined,
  lesson: undefined,
  takeover: undefined,
});

/** Sends a query to the remote cluster. */
export type AskCluster = (query: LookQuery | CopyQuery | LineQuery | DataQuery) => Promise<unknown>;

/** A page for remote clusters. */
export interface RealPage {
  readonly render: (content: JSX.Element) => void;
  /**
   * Shows a cluster.
   * @param home URL of the playground.
   */
  readonly show: (ask: AskCluster, home: string) => void;
}

export function openRealPage(element: HTMLElement): RealPage {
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
    prefersDark: DARK_SYSTEM.matches,
    judgeDrawing: () => nothing,
    findDecision: () => nothing,
    judgeHistory: () => nothing,
    readSnapshot: () => nothing,
    readIncident: () => nothing,
    lessons: { names: [], text: async () => undefined },
    wall: () => performance.now(),
    copy: async () => false,
    addressWith: (fragment) => `#${fragment}`,
    openTab: () => undefined,
  });
  const ticker = createFrameTicker(playground.clock);
  const render = (content: JSX.Element): void =>
    root.render(
      <StrictMode>
        <PlaygroundContext value={{ playground, ticker }}>
          <ErrorBoundary>{content}</ErrorBoundary>
        </PlaygroundContext>
      </StrictMode>,
    );
  followPage(playground);
  return {
    render,
    show: (ask, home) => {
      const page = pageOf(playground, ask);
      const kept = keptSamples();
      execute = page.lines.execute;
      render(
        <AttachedPage
          look={page.look}
          kept={kept}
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
function pageOf(playground: Playground, ask: AskCluster) {
  const lines = new RealLines(
    async (query) => (await ask(query)) as LineAnswer, // the server is from the same build
    (events) => {
      const { frame } = playground.store.getState();
      if (frame !== undefined)
        playground.actions.receive(updateOf({ ...frame, now: now() }, events));
    },
  );
  let seen: RealCluster | undefined;
  const look = async (): Promise<RealCluster> => {
    // The server is from the same build.
    const cluster = (await ask({ type: 'look' })) as RealCluster;
    playground.actions.receive(updateOf(realFrame(cluster, now())));
    seen = cluster;
    return cluster;
  };
  // The server is from the same build.
  const copy = async (query: CopyQuery): Promise<CopyAnswer> => (await ask(query)) as CopyAnswer;
  // The server is from the same build.
  const askData = async (query: DataQuery): Promise<DataAnswer> => (await ask(query)) as DataAnswer;
  const sourceOf = (mayWrite: boolean): DataSource =>
    realSource(askData, mayWrite, () => seen, now);
  return { lines, look, copy, sourceOf };
}

/** Shows the remote cluster page served by `etcd-playground`, which queries only that server. */
export function showAttached(element: HTMLElement, secret: string): void {
  // Keep the rest of the URL, which sets the client ports for a copy of the cluster.
  const home = new URL(location.href);
  home.searchParams.delete('attached');
  openRealPage(element).show(async (query) => {
    const response = await fetch(`.${ATTACHED_PATH}?secret=${encodeURIComponent(secret)}`, {
      method: 'POST',
      body: textWithBytes(query),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(text);
    return readWithBytes(text);
  }, home.pathname + home.search);
}
