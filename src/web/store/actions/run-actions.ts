/** Actions on the run: opening it, undo, branches, bookmarks, breakpoints, and what the page asks of it. */

import { hostPortOf } from '#base/text/host-ports.ts';
import type { BootOptions, SimController, LogQuery, Update } from '#protocol/controller.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { readView, type SharedLook } from '#web/store/shared-view.ts';
import { withUpdate } from '#web/store/updates.ts';

/** A run that was given away is looked at as the giver did. */
function openLook(
  { exclusively, prefer, send }: ActionContext,
  { at, playing, takes, preferences }: SharedLook,
): void {
  prefer(preferences);
  if (at === undefined) return;
  // One after the other: letting time run cancels a seek that is under way.
  const arrive = async (controller: SimController): Promise<void> => {
    await controller.seek(at);
    if (takes !== undefined) await controller.takeOver(takes);
    // A member is only asked while time runs. Not awaited, so that waiting commands follow before any time passes.
    if (playing || takes !== undefined) send(controller.play());
  };
  send(exclusively(arrive));
}

export function runActions(tools: ActionContext) {
  const { env, store, clock, send, exclusively } = tools;
  /** The fragment of the address that the page was opened with. */
  let begunWith = '';
  let onUpdate = (): void => undefined;
  const receive = (update: Update): void => {
    clock.anchor(update.frame, env.wall());
    store.setState((state) => withUpdate(state, update));
    if (update.opened !== undefined) openLook(tools, readView(update.opened));
    onUpdate();
  };
  return {
    receive,
    /** The engine is gone, for this reason. */
    fail: (reason: string) => store.setState({ phase: 'failed', failure: reason }),
    open: (options: BootOptions) => {
      begunWith = options.fragment;
      const booted = env.controller.boot(
        { ...options, newcomer: !store.getState().preferences.seen.includes('put') },
        receive,
      );
      send(booted);
      if (options.fragment === '') return;
      // The first update has the link's moment.
      const firstUpdate = new Promise<void>((resolve) => {
        onUpdate = resolve;
        booted.catch(resolve);
      });
      void exclusively(() => firstUpdate);
    },
    /** Opens the run that the page was opened with once more, or another new one. */
    openAgain: () => {
      store.setState({ selected: undefined });
      // Without a link, or with one that cannot be read, the start is a new cluster.
      send(
        env.controller
          .openRun(begunWith)
          .then(({ type }) => (type === 'error' ? env.controller.newRun({}) : undefined)),
      );
    },
    /** @param at what to look at there (virtual µs); undefined: its head */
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
    /** Back to just before the last command; the branch that has it is kept. */
    undo: () => send(env.controller.undo()),
    /** Goes back to a run whose place another has taken. */
    bringBack: (id: number) => send(env.controller.bringBack(id)),
    /** Marks the instant that is shown. */
    bookmark: (name: string) => {
      const { frame } = store.getState();
      if (frame !== undefined) send(env.controller.bookmark(frame.now, name));
    },
    renameBookmark: (id: number, name: string) => send(env.controller.renameBookmark(id, name)),
    deleteBookmark: (id: number) => send(env.controller.deleteBookmark(id)),
    addBreakpoint: (condition: string) => env.controller.addBreakpoint(condition),
    removeBreakpoint: (id: number) => send(env.controller.removeBreakpoint(id)),
    enableBreakpoint: (id: number, enabled: boolean) =>
      send(env.controller.enableBreakpoint(id, enabled)),
    logWindow: (query: LogQuery) => env.controller.log(query),
    /** Asks why, and what a run was like in detail; changes nothing. */
    explainer: env.controller,
    /** Goes over to the page of a real cluster; undefined where no server asks one. */
    attach: env.attach,
    /** Returns the URL at which programs on this machine reach a member, if the page has client ports. */
    hostUrlOf: (member: number): string | undefined =>
      env.clientPort === undefined
        ? undefined
        : `http://127.0.0.1:${hostPortOf(member, env.clientPort)}`,
  };
}
