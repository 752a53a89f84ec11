/** Actions on the run: opening it, undo, branches, bookmarks, breakpoints, and what the page asks of it. */

import { hostPortOf } from '#kernel/text/host-ports.ts';
import type { BootOptions, LogQuery, Update } from '#view/conductor.ts';
import type { Tools } from '#store/actions/tools.ts';
import { readView, type SharedLook } from '#store/shared-view.ts';
import { withUpdate } from '#store/updates.ts';

/** A run that was given away is looked at as the giver did. */
function openLook({ env, prefer, send }: Tools, { at, playing, takes, preferences }: SharedLook): void {
  prefer(preferences);
  if (at === undefined) return;
  // One after the other: letting time run cancels a seek that is under way.
  const { conductor } = env;
  const ready = conductor.seek(at).then(() => (takes === undefined ? undefined : conductor.takeOver(takes)));
  // What a member is asked, it is asked when time runs.
  send(ready.then(() => (playing || takes !== undefined ? conductor.play() : undefined)));
}

export function runActions(tools: Tools) {
  const { env, store, clock, send } = tools;
  /** The fragment of the address that the page was opened with. */
  let begunWith = '';
  const receive = (update: Update): void => {
    clock.anchor(update.frame, env.wall());
    store.setState((state) => withUpdate(state, update));
    if (update.opened !== undefined) openLook(tools, readView(update.opened));
  };
  return {
    receive,
    /** The engine is gone, for this reason. */
    fail: (reason: string) => store.setState({ phase: 'failed', failure: reason }),
    open: (options: BootOptions) => {
      begunWith = options.fragment;
      send(env.conductor.boot({ ...options, newcomer: !store.getState().preferences.seen.includes('put') }, receive));
    },
    /** Opens the run that the page was opened with once more, or another new one. */
    openAgain: () => {
      store.setState({ selected: undefined });
      // Without a link, or with one that cannot be read, the start is a new cluster.
      send(env.conductor.openRun(begunWith).then(({ type }) => (type === 'error' ? env.conductor.newRun({}) : undefined)));
    },
    /** @param at what to look at there (virtual µs); undefined: its head */
    goToBranch: (id: number, at?: number) => {
      store.setState({ dialog: undefined });
      send(env.conductor.switchBranch(id).then(() => (at === undefined ? undefined : env.conductor.seek(at))));
    },
    renameBranch: (id: number, name: string) => send(env.conductor.renameBranch(id, name)),
    deleteBranch: (id: number) => send(env.conductor.deleteBranch(id)),
    /** Back to just before the last command; the branch that has it is kept. */
    undo: () => send(env.conductor.undo()),
    /** Goes back to a run whose place another has taken. */
    bringBack: (id: number) => send(env.conductor.bringBack(id)),
    /** Marks the instant that is shown. */
    bookmark: (name: string) => {
      const { frame } = store.getState();
      if (frame !== undefined) send(env.conductor.bookmark(frame.now, name));
    },
    renameBookmark: (id: number, name: string) => send(env.conductor.renameBookmark(id, name)),
    deleteBookmark: (id: number) => send(env.conductor.deleteBookmark(id)),
    addBreakpoint: (condition: string) => env.conductor.addBreakpoint(condition),
    removeBreakpoint: (id: number) => send(env.conductor.removeBreakpoint(id)),
    enableBreakpoint: (id: number, enabled: boolean) => send(env.conductor.enableBreakpoint(id, enabled)),
    logWindow: (query: LogQuery) => env.conductor.log(query),
    /** Asks why, and what a run was like in detail; changes nothing. */
    explainer: env.conductor,
    /** Goes over to the page of a real cluster; undefined where no server asks one. */
    attach: env.attach,
    /** Returns the URL at which programs on this machine reach a member, if the page has client ports. */
    hostUrlOf: (member: number): string | undefined =>
      env.clientPort === undefined ? undefined : `http://127.0.0.1:${hostPortOf(member, env.clientPort)}`,
  };
}
