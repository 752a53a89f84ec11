/** The states of an open run's storage, and all transitions between them. */

import type { OwnedRun } from '#runtime/run/owned-run.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';

export type Refusal = NonNullable<SavedRun['refusal']>;

export type StorageState =
  /** The run is only in memory, such as a link that the user watches. */
  | { readonly type: 'unsaved' }
  /** The next save writes the whole run. */
  | { readonly type: 'wanted' }
  /** Each save writes the changes. */
  | { readonly type: 'stored'; readonly owned: OwnedRun }
  /** The run continues in memory. The tab keeps any state that was stored before the refusal. */
  | { readonly type: 'refused'; readonly refusal: Refusal; readonly owned?: OwnedRun | undefined }
  /** The tab has moved on to another run. */
  | { readonly type: 'closed' };

export type StorageEvent =
  /** The run now has something that is worth storing. */
  | { readonly type: 'want' }
  /** The browser may have room again. */
  | { readonly type: 'retry' }
  | { readonly type: 'own'; readonly owned: OwnedRun }
  | { readonly type: 'refuse'; readonly refusal: Refusal }
  /** Another tab has taken or deleted the stored run. */
  | { readonly type: 'lose' }
  | { readonly type: 'close' };

/** Returns the records that the tab holds in a state. */
export const ownedIn = (state: StorageState): OwnedRun | undefined =>
  'owned' in state ? state.owned : undefined;

/** Returns the same state if the event does not apply to it. */
export function nextStorageState(state: StorageState, event: StorageEvent): StorageState {
  switch (event.type) {
    case 'want':
      return state.type === 'unsaved' ? { type: 'wanted' } : state;
    case 'retry':
      return state.type === 'refused' ? { type: 'wanted' } : state;
    case 'own':
      return state.type === 'unsaved' || state.type === 'wanted'
        ? { type: 'stored', owned: event.owned }
        : state;
    case 'refuse':
      return state.type === 'refused' || state.type === 'closed'
        ? state
        : { type: 'refused', refusal: event.refusal, owned: ownedIn(state) };
    case 'lose':
      return state.type === 'stored' ? { type: 'wanted' } : state;
    case 'close':
      return { type: 'closed' };
  }
}
