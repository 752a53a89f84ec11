/**
 * Keeps the causes and effects of the hovered or selected item up to date. Runs one query at a time
 * and drops stale results.
 */

import type { ActionContext } from '#web/store/actions/action-context.ts';
import { UNRELATED, type PlaygroundState } from '#web/store/state.ts';
import { isSameSelection, type Selection } from '#protocol/selection.ts';

/** Wall-clock interval for refreshing effects during playback, in ms. */
const AGAIN_MILLIS = 400;

/**
 * Returns the item whose causes and effects are needed. Selections of state, such as a member, have
 * none.
 */
function rootOf({ pointed, selected }: PlaygroundState): Selection | undefined {
  const wanted = pointed ?? selected;
  switch (wanted?.type) {
    case 'event':
    case 'message':
    case 'request':
    case 'entry':
    case 'term':
      return wanted;
    default:
      return undefined;
  }
}

/** Subscribes to the store. */
export function followRelated({ env, store, send }: ActionContext): void {
  let asked: Selection | undefined;
  let askedAt = -Infinity;
  let asking = false;
  /**
   * Set when playback pauses during a query. No further frame will trigger a refresh, so the query
   * must run again.
   */
  let isStale = false;
  const ask = async (root: Selection): Promise<void> => {
    asking = true;
    isStale = false;
    asked = root;
    askedAt = env.wall();
    try {
      const { causes, effects, entries, instants } = await env.controller.related(root);
      if (isSameSelection(rootOf(store.getState()), root))
        store.setState({
          related: { causes: new Set(causes), effects: new Set(effects), entries, instants },
        });
    } finally {
      asking = false;
    }
    look();
    if (isStale && !asking && asked !== undefined) send(ask(asked));
  };
  const look = (): void => {
    const root = rootOf(store.getState());
    if (root === undefined) {
      asked = undefined;
      if (store.getState().related !== UNRELATED) store.setState({ related: UNRELATED });
    } else if (!asking && !isSameSelection(asked, root)) send(ask(root));
  };
  store.subscribe((state, before) => {
    if (state.selected !== before.selected || state.pointed !== before.pointed) look();
    else if (state.frame !== before.frame) {
      if (asked === undefined) return;
      const stands = state.frame?.playing !== true;
      if (asking) isStale ||= stands;
      else if (stands || env.wall() - askedAt > AGAIN_MILLIS) send(ask(asked));
    }
  });
}
