/** Creates the playground for the current URL on top of a controller, and renders it. */

import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { errorMessage } from '#base/error-message.ts';
import { DEFAULT_HOST_PORT } from '#base/text/host-ports.ts';
import type { ExternalControls } from '#protocol/controller.ts';
import {
  ATTACH_PATH,
  ATTACHED_PATH,
  parseWithBytes,
  stringifyWithBytes,
  type AttachResponse,
  type AttachQuery,
} from '#protocol/remote.ts';
import { showLanguage } from '#web/store/shown-language.ts';
import { createPlayground, type Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { awaitsLinkedLesson, hasLesson } from '#web/store/actions/lesson-actions.ts';
import { App } from '#web/app/layout/App.tsx';
import { LoadTopics } from '#web/features/search/topics-context.ts';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { createFrameTicker, reducedMotion } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import {
  startDecisionPointSearch,
  practiceJobs,
  startHistoryCheck,
  startDiagnosis,
  startSketchCheck,
  startSnapshotImport,
} from '#runtime/browser/jobs/start-jobs.ts';
import { openController } from '#runtime/browser/open-controller.ts';
import { markOwnerPage } from '#runtime/browser/owner-page.ts';
import { folderOf, isUnusedScope } from '#runtime/browser/storage-name.ts';
import { connectionFailure } from '#web/features/remote/connection-failure.ts';
import { startFromCopy } from '#web/app/cluster-copy.ts';
import { confirmLeaving } from '#web/app/confirm-leaving.ts';
import { engine } from '#web/app/engine.ts';
import { PREFERS_DARK, syncDocument } from '#web/app/sync-document.ts';
import { syncAddress } from '#web/app/sync-address.ts';
import { clientPortOf, findBadParameter } from '#web/app/link-parameters.ts';
import { localPreferences } from '#web/app/local-preferences.ts';
import { onUpdateStatus } from '#web/app/offline-copy.ts';
import { deleteLessonFiles, loadAddressedFile } from '#web/app/own-lessons.ts';
import { addressedRun, keepExperiment } from '#web/app/run-address.ts';
import { keepClassAnswers } from '#web/app/class-answers.ts';
import { deleteSiteData } from '#web/app/site-data.ts';
import { copyText } from '#web/app/copy-text.ts';
import { takeFixedSeed } from '#web/shared/fixed-seed.ts';
import { trackReader } from '#web/shared/hooks/host-page.ts';

/**
 * One shared handler, because a `then` per playground on the pending promise would keep them all in
 * memory.
 */
let onEngineLost = (_reason: string): void => undefined;
void engine.lost.then((reason) => onEngineLost(reason));

const loadTopics = async () => (await import('#web/features/search/site-index.ts')).siteIndex;

/** Opens the tab during the click, since a popup blocker would reject it later. */
function openTab(address: Promise<string>): void {
  const tab = window.open('about:blank', '_blank');
  void address.then(
    (found) => tab?.location.replace(found),
    () => tab?.close(),
  );
}

/** Plain HTTP has no `navigator.storage`. Firefox asks the user, who may never answer. */
function persistStorage(): void {
  if ('storage' in navigator) navigator.storage.persist().catch(() => undefined);
}

/** Returns a function that calls `onChange` in the scope's other tabs. */
function connectTabs(scope: string, ended: AbortSignal, onChange: () => void): () => void {
  try {
    const tabs = new BroadcastChannel(`etcd-playground.changes.${scope}`);
    tabs.onmessage = onChange;
    ended.addEventListener('abort', () => tabs.close());
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has none.
    return () => ended.aborted || tabs.postMessage(0);
  } catch {
    // Firefox refuses the channel if storage is blocked, and tabs then share nothing.
    return () => undefined;
  }
}

/** Ties a query worker's lifetime to the playground that started it. */
function until<A extends readonly unknown[], T extends { readonly end: () => void }>(
  ended: AbortSignal,
  ask: (...args: A) => T,
): (...args: A) => T {
  return (...args) => {
    const asked = ask(...args);
    ended.addEventListener('abort', asked.end);
    return asked;
  };
}

/**
 * Implements "Show a real cluster" for the page served by `etcd-playground`. The server queries the
 * cluster and serves a page for it.
 * @param secret The secret from the URL that the server printed.
 */
async function attachCluster(
  secret: string,
  query: AttachQuery,
  checksKeys: boolean,
): Promise<AttachResponse> {
  try {
    const response = await fetch(`.${ATTACH_PATH}?secret=${encodeURIComponent(secret)}`, {
      method: 'POST',
      body: JSON.stringify(query),
    });
    if (!response.ok) return { type: 'error', problem: 'lost', detail: await response.text() };
    const answer = (await response.json()) as AttachResponse; // the server is from the same build
    if (answer.type !== 'ok') return answer;
    const failure = await connectionFailure(async (asked) => {
      const reply = await fetch(`.${ATTACHED_PATH}?secret=${encodeURIComponent(answer.secret)}`, {
        method: 'POST',
        body: stringifyWithBytes(asked),
      });
      const text = await reply.text();
      if (!reply.ok) throw new Error(text);
      return parseWithBytes(text);
    }, checksKeys);
    if (failure === undefined) location.assign(`${location.search}&attached=${answer.secret}`);
    return failure ?? answer;
  } catch (error) {
    return {
      type: 'error',
      problem: 'lost',
      detail: errorMessage(error),
    };
  }
}

/** Must match the close code in `src/node/server/page/page-connection.ts`. */
const REPLACED = 4001;
const RECONNECT_MILLIS = 2000;

/**
 * Connects external clients to the page's cluster through the `etcd-playground` server, using the
 * secret in the page URL. Without a secret, no connection is attempted.
 * @returns A function that reports whether the server is currently connected.
 */
function connectExternalClients(
  controller: ExternalControls,
  secret: string,
  clientPort: number | undefined,
): () => boolean {
  const address = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/clients?secret=${encodeURIComponent(secret)}`;
  let isOpen = false;
  const dial = (): void => {
    const socket = new WebSocket(address);
    socket.onopen = () => {
      isOpen = true;
      void controller.serveExternal((text) => {
        if (socket.readyState === WebSocket.OPEN) socket.send(text);
      }, clientPort);
    };
    socket.onmessage = ({ data }) => {
      if (typeof data === 'string') void controller.receiveExternal(data);
    };
    socket.onclose = ({ code }) => {
      if (isOpen) void controller.endExternal();
      isOpen = false;
      if (code !== REPLACED) setTimeout(dial, RECONNECT_MILLIS);
    };
  };
  dial();
  return () => isOpen;
}

/** A cluster that ran behind an opening lesson would take the CPU from it. */
const showsRun = (state: PlaygroundState): boolean =>
  state.route.page === 'playground' && !awaitsLinkedLesson(state);

/** Opens the user's own cluster if the lesson in the address does not open. */
function fallBackToOwnCluster({ store, actions }: Playground): void {
  const unsubscribe = store.subscribe((state) => {
    if (state.lesson !== undefined) return unsubscribe();
    if (hasLesson(state)) return;
    unsubscribe();
    actions.leaveLesson();
  });
}

/** Marks the page as the owner of each stored run that it shows. */
function markOwnerOfRuns({ store }: Playground, scope: string, ended: AbortSignal): void {
  let shown = new AbortController();
  ended.addEventListener('abort', () => shown.abort());
  store.subscribe(({ address }, before) => {
    if (address === undefined || address.id === before.address?.id) return;
    shown.abort();
    shown = new AbortController();
    void markOwnerPage(folderOf(scope, address.id), shown.signal);
  });
}

/** Opens a linked position. Its code loads behind the status of an opening lesson. */
function showPosition(playground: Playground, value: string): void {
  const { store, actions } = playground;
  store.setState({ lessonOpening: '', isLessonLinked: true });
  import('#web/features/analysis/reachability/open-position.ts')
    .then(({ openLinkedPosition }) => openLinkedPosition(playground, value))
    .finally(() => store.setState({ lessonOpening: undefined }))
    .catch(() => actions.setLoadFailed(true));
}

/**
 * Shows the playground. When the URL fragment changes, replaces it with a new one on the same,
 * already compiled engine.
 */
export function showPlayground(place: HTMLElement): void {
  const shown = new AbortController();
  const { signal } = shown;
  const controller = openController(engine, signal);
  const parameters = new URLSearchParams(location.search);
  const secret = parameters.get('clients');
  const clientPort = secret === null ? undefined : (clientPortOf(parameters) ?? DEFAULT_HOST_PORT);
  const scope = parameters.get('scope') ?? '';
  const playground: Playground = createPlayground({
    clientPort,
    controller,
    storage: localPreferences(),
    scope,
    deleteSiteData: scope === '' ? deleteSiteData : deleteLessonFiles,
    persistStorage,
    tellOtherTabs: connectTabs(scope, signal, () => playground.plans.invalidate()),
    languages: navigator.languages,
    prefersDark: PREFERS_DARK.matches,
    checkSketch: until(signal, startSketchCheck),
    findDecision: until(signal, startDecisionPointSearch),
    judgeHistory: until(signal, startHistoryCheck),
    readSnapshot: until(signal, startSnapshotImport),
    attach:
      secret === null ? undefined : (query, checksKeys) => attachCluster(secret, query, checksKeys),
    diagnoseFiles: until(signal, startDiagnosis),
    // The list of all lesson files is too long for the entry bundle.
    lessons: { text: async (name) => (await import('#web/app/lesson-files.ts')).loadLesson(name) },
    wall: () => performance.now(),
    copy: copyText,
    addressWith: (fragment) => `${location.origin}${location.pathname}#${fragment}`,
    openTab,
  });
  const embedded = parameters.has('embed');
  if (embedded) {
    playground.actions.setMode('embed');
    trackReader(signal);
  }
  syncDocument(playground, { signal });
  confirmLeaving(playground, { signal });
  const context = {
    playground,
    ticker: createFrameTicker(playground.clock, signal),
    practiceJobs,
    loadSolutionRunner: async () =>
      (await import('#runtime/browser/build-raft/solution-runner.ts')).solutionRunner,
    loadPuzzleRunner: async () => (await import('#web/app/puzzle-runner.ts')).puzzleRunner,
  };
  const root = createRoot(place);
  showLanguage(playground.store.getState().language, () => {
    if (signal.aborted) return;
    root.render(
      <StrictMode>
        <PlaygroundContext value={context}>
          <LoadTopics value={loadTopics}>
            <ErrorBoundary>
              <App />
            </ErrorBoundary>
          </LoadTopics>
        </PlaygroundContext>
      </StrictMode>,
    );
  });
  onEngineLost = playground.actions.fail;
  const { fragment, address } = addressedRun();
  const expectsLesson =
    loadAddressedFile() !== undefined ||
    parameters.has('lesson') ||
    (parameters.has('lecture') && !parameters.has('page'));
  markOwnerOfRuns(playground, scope, signal);
  startFromCopy(playground);
  const isBare = fragment === '' && !address && !expectsLesson && !parameters.has('page');
  const position = isBare ? parameters.get('position') : null;
  // A position starts from the preset's cluster, which is not stored.
  const preset = parameters.get('preset') === 'paper' || position !== null ? 'paper' : undefined;
  const firstSeed = takeFixedSeed();
  playground.actions.open({
    fragment,
    address,
    scope,
    forgets: embedded,
    expectsLesson,
    preset,
    firstSeed,
  });
  if (position !== null) showPosition(playground, position);
  if (isBare && preset === undefined)
    void isUnusedScope(scope).then((expectsNewCluster) =>
      playground.store.setState({ expectsNewCluster }),
    );
  const motion = reducedMotion();
  if (motion.matches) playground.actions.setReducedMotion(true);
  motion.addEventListener('change', ({ matches }) => playground.actions.setReducedMotion(matches), {
    signal,
  });
  playground.actions.setBadParameter(findBadParameter(location));
  const hasClients =
    secret === null ? () => false : connectExternalClients(controller, secret, clientPort);
  onUpdateStatus(playground.actions.setUpdate);
  const updateVisibility = (): void => {
    const isSeen = document.visibilityState === 'visible' && showsRun(playground.store.getState());
    // External clients use the cluster from another window.
    playground.actions.setVisible(isSeen || hasClients());
  };
  document.addEventListener('visibilitychange', updateVisibility, { signal });
  playground.store.subscribe((state, before) => {
    if (state.route.page !== before.route.page || showsRun(state) !== showsRun(before))
      updateVisibility();
  });
  const openLink = (): void => {
    const { phase, update, loadFailed } = playground.store.getState();
    shown.abort();
    // The engine may be lost, still opening its storage, outdated, incomplete, or connected to
    // client ports.
    if (phase !== 'ready' || update === 'ready' || loadFailed || secret !== null)
      return location.reload();
    root.unmount();
    showPlayground(place);
  };
  syncAddress(playground, signal, openLink);
  keepExperiment(playground, signal);
  keepClassAnswers(playground, signal);
  // The address may name no lesson after all.
  if (expectsLesson) fallBackToOwnCluster(playground);
  if (expectsLesson && showsRun(playground.store.getState())) updateVisibility();
}
