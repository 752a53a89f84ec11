/** Actions for the run: opening, undo, branches, bookmarks, breakpoints and queries. */

import type { Slide } from '#protocol/bookmark.ts';
import { hostPortOf } from '#base/text/host-ports.ts';
import {
  PAPER_CLUSTER,
  type BootOptions,
  type SimController,
  type Update,
} from '#protocol/controller.ts';
import { LAYOUT_OPTIONS } from '#protocol/shared-run.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import {
  readView,
  withSharedLayout,
  type SharedViewState,
} from '#web/store/navigation/shared-view.ts';
import { withUpdate } from '#web/store/updates.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';

/** Restores the view that a shared run was exported with. */
function restoreSharedView(
  tools: ActionContext,
  { at, playing, takes, panels }: SharedViewState,
): void {
  const { exclusively, send, store } = tools;
  for (const panel of panels) navigationActions(tools).setPanelOpen(panel, true);
  if (at === undefined) return;
  // A takeover switches to a layout that ignores the playground's tabs.
  if (takes !== undefined)
    store.setState({ openPanels: Object.fromEntries(panels.map((panel) => [panel, true])) });
  // Run these in sequence, because starting playback cancels a pending seek.
  const arrive = async (controller: SimController): Promise<void> => {
    await controller.seek(at);
    if (takes !== undefined) await controller.takeOver(takes);
    // A member is only asked while time runs. Not awaited, so that waiting commands follow before
    // any time passes.
    if (playing || takes !== undefined) send(controller.play());
  };
  send(exclusively(arrive).finally(() => store.setState({ isOpeningMoment: false })));
}

/** A QR code leaves out a default layout, and the user's own run has only a moment to return to. */
const hasLayout = ({ opened = {} }: Update, { address }: PlaygroundState): boolean =>
  LAYOUT_OPTIONS.some((name) => name in opened) || ('at' in opened && address?.isShared === true);

export function runActions(tools: ActionContext) {
  const { env, store, clock, send, exclusively } = tools;
  /** The link that the page was opened with. */
  let begunWith: Pick<BootOptions, 'fragment' | 'preset'> = { fragment: '' };
  let onUpdate = (): void => undefined;
  const receive = (update: Update): void => {
    clock.anchor(update.frame, env.wall());
    const view = update.opened && readView(update.opened);
    const opening = view?.at !== undefined && { isOpeningMoment: true };
    store.setState((state) => {
      const next = { ...withUpdate(state, update), ...opening };
      return view && hasLayout(update, next) ? withSharedLayout(next, view.preferences) : next;
    });
    if (view !== undefined) restoreSharedView(tools, view);
    if (update.notices.some(({ type }) => type === 'run-named')) tools.plans.announce();
    onUpdate();
  };
  /** The worker would ignore an exception, and the page would silently keep its last frame. */
  const receiveOrReject = async (update: Update): Promise<void> => receive(update);
  let addedBookmark: Promise<number | undefined> = Promise.resolve(undefined);
  const closeDialog = (): void => store.setState({ dialog: undefined });
  return {
    receive,
    /** Records a fatal engine failure. */
    fail: (reason: string) => store.setState({ phase: 'failed', failure: reason }),
    open: (options: BootOptions) => {
      begunWith = options;
      const booted = env.controller.boot(
        { ...options, newcomer: !store.getState().preferences.seen.includes('put') },
        (update) => send(receiveOrReject(update)),
      );
      send(booted);
      if (options.fragment === '' && options.address === undefined) return;
      // The first update has the moment to show.
      const firstUpdate = new Promise<void>((resolve) => {
        onUpdate = resolve;
        booted.catch(resolve);
      });
      void exclusively(() => firstUpdate);
    },
    /** Reopens the run that the page was opened with, or starts a new one. */
    openAgain: () => {
      store.setState({ selected: undefined });
      const { fragment, preset } = begunWith;
      // Start a new cluster if the link is missing or invalid.
      send(
        env.controller
          .openRun(fragment)
          .then(({ type }) =>
            type === 'error' ? env.controller.newRun(preset ? PAPER_CLUSTER : {}) : undefined,
          ),
      );
    },
    /** @param at time to display (virtual µs), or undefined for the branch's head */
    goToBranch: (id: number, at?: number) => {
      store.setState({ dialog: undefined });
      send(
        exclusively((controller) =>
          controller
            .switchBranch(id)
            .then(() => (at === undefined ? undefined : controller.seek(at))),
        ),
      );
    },
    renameBranch: (id: number, name: string) => send(env.controller.renameBranch(id, name)),
    deleteBranch: (id: number) => send(env.controller.deleteBranch(id)),
    /** Rewinds to just before the last action. The original run is kept as a branch. */
    undo: () => send(env.controller.undo()),
    /** Restores a run that was replaced by a different one. */
    bringBack: (id: string) => send(env.controller.openSavedRun(id)),
    /** Bookmarks the displayed time under a label with a number, and asks for its caption. */
    bookmark: (label: string) => {
      const { frame } = store.getState();
      if (frame === undefined) return;
      store.setState({ dialog: 'bookmark' });
      addedBookmark = env.controller.bookmark(frame.now, label, true);
      send(
        addedBookmark.then((id) => {
          // The dialog would cover the notice that the run has no room.
          if (id === undefined && store.getState().dialog === 'bookmark') closeDialog();
        }),
      );
    },
    /** Edits the bookmark that was added last, even if the engine has yet to add it. */
    describeBookmark: (changes: Partial<Slide>) => {
      closeDialog();
      const edit = async (id: number | undefined): Promise<void> => {
        if (id !== undefined) await env.controller.editBookmark(id, changes);
      };
      send(addedBookmark.then(edit));
    },
    editBookmark: (id: number, changes: Partial<Slide>) =>
      send(env.controller.editBookmark(id, changes)),
    deleteBookmark: (id: number) => send(env.controller.deleteBookmark(id)),
    restoreBookmark: (id: number) => send(env.controller.restoreBookmark(id)),
    addBreakpoint: (condition: string) => env.controller.addBreakpoint(condition),
    removeBreakpoint: (id: number) => send(env.controller.removeBreakpoint(id)),
    enableBreakpoint: (id: number, enabled: boolean) =>
      send(env.controller.enableBreakpoint(id, enabled)),
    /** Read-only queries for explanations and run details. */
    explainer: env.controller,
    /** Navigates to a remote cluster's page. Undefined if there is no server to proxy requests. */
    attach: env.attach,
    /**
     * Returns the URL at which programs on this machine reach a member, if the page has client
     * ports.
     */
    hostUrlOf: (member: number): string | undefined =>
      env.clientPort === undefined
        ? undefined
        : `http://127.0.0.1:${hostPortOf(member, env.clientPort)}`,
  };
}
