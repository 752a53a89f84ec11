/**
 * The page's store and actions. Updates from the simulation worker arrive through `receive`, and
 * all other actions come from the user. A click that changes the cluster runs the equivalent shell
 * command.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { errorMessage } from '#base/error-message.ts';
import type { ClipControls } from '#protocol/clip.ts';
import type { RunQueries } from '#protocol/controller.ts';
import type { DataSource } from '#protocol/data/data.ts';
import { createActions, type Actions } from '#web/store/actions/actions.ts';
import type {
  PageEnvironment,
  LessonFiles,
  ActionContext,
} from '#web/store/actions/action-context.ts';
import { simulatedSource } from '#web/store/actions/data-actions.ts';
import { noteActionInTakeover } from '#web/store/actions/takeover-actions.ts';
import { createPlanStore, type PlanStore } from '#web/store/plans/plan-store.ts';
import { readProgress } from '#web/store/saved/course-progress.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { syncWithStorage } from '#web/store/saved/sync.ts';
import { followRelated } from '#web/store/related-events.ts';
import { queueCalls } from '#web/store/call-queue.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { initialPlaygroundState, type PlaygroundState } from '#web/store/state.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';
import { PAGE_TERMINAL } from '#web/store/updates.ts';
import { createVirtualClock, type VirtualClock } from '#web/store/virtual-clock.ts';
import { languageFor } from '#i18n/registry/language.ts';

export interface Playground {
  readonly store: StoreApi<PlaygroundState>;
  readonly clock: VirtualClock;
  readonly actions: Actions;
  readonly queries: RunQueries & ClipControls;
  readonly lessons: LessonFiles;
  readonly plans: PlanStore;
  /** Data source for the data views. */
  readonly source: DataSource;
  /** Shows what another tab has stored. */
  readonly readStorage: () => void;
}

function createTools(given: PageEnvironment): ActionContext {
  const noteLoadFailure = (error: unknown): void => {
    if (isLoadFailure(error)) store.setState({ loadFailed: true });
  };
  const { controller, exclusively } = queueCalls(given.controller, noteLoadFailure);
  const text: LessonFiles['text'] = (name) => {
    const loaded = given.lessons.text(name);
    loaded.catch(noteLoadFailure);
    return loaded;
  };
  const env = { ...given, controller, lessons: { text } };
  const preferences = readPreferences(env.storage);
  const language = preferences.language ?? languageFor(env.languages);
  const theme = preferences.theme ?? (env.prefersDark ? 'dark' : 'light');
  const store = createStore<PlaygroundState>(() =>
    initialPlaygroundState(preferences, readProgress(env.storage), language, theme),
  );
  const send = (call: Promise<unknown>): void => {
    call.catch((error: unknown) => {
      // A cluster that is running keeps running without the part that is missing.
      if (isLoadFailure(error) && store.getState().phase === 'ready')
        store.setState({ loadFailed: true });
      else
        store.setState({
          phase: 'failed',
          failure: errorMessage(error),
        });
    });
  };
  return {
    env,
    store,
    clock: createVirtualClock(),
    plans: createPlanStore(env),
    send,
    exclusively,
    click: (line) => {
      store.setState((state) => ({
        lastCommand: { line, error: undefined },
        actionCount: state.actionCount + 1,
        terminals: withClick(state.terminals, line),
        // The user has moved on from the explanation, and may need the client next.
        isWhyExpanded: false,
      }));
      noteActionInTakeover(store);
      send(env.controller.execute(PAGE_TERMINAL, line));
    },
    prefer: (changed) => {
      store.setState((state) => ({ preferences: { ...state.preferences, ...changed } }));
    },
  };
}

/** Creates the store and actions for a controller. Nothing runs until `actions.open` is called. */
export function createPlayground(env: PageEnvironment): Playground {
  const tools = createTools(env);
  const { store, clock, plans } = tools;
  const readStorage = syncWithStorage(store, env.storage);
  followRelated(tools);
  return {
    store,
    clock,
    actions: createActions(tools),
    queries: tools.env.controller,
    lessons: tools.env.lessons,
    source: simulatedSource(tools.env.controller),
    plans,
    readStorage,
  };
}
