/** Actions for sharing a run: its moment, its note and its layout. */

import { shallow } from 'zustand/vanilla/shallow';
import type { SharedRun } from '#protocol/shared-run.ts';
import type { ActionContext, ExportedRun } from '#web/store/actions/action-context.ts';
import { layoutViewOf, viewOf } from '#web/store/navigation/shared-view.ts';
import { lessonNoteOf, outgoingNote, plainNote } from '#web/store/run-note.ts';
import { layoutIn } from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Has the controller keep a shared run's layout, which the stored preferences leave out. */
function keepSharedLayout({ env, store, send }: ActionContext): void {
  store.subscribe((state, before) => {
    const { ownLayout, preferences, isOpeningMoment } = state;
    if (ownLayout === undefined || isOpeningMoment) return;
    const isSame = shallow(layoutIn(preferences), layoutIn(before.preferences));
    if (isSame && !before.isOpeningMoment) return;
    send(env.controller.setLayout(layoutViewOf({ ...state, mode: 'page', takeover: undefined })));
  });
}

export function shareActions(tools: ActionContext) {
  const { env, store, send } = tools;
  /** The page as it was when the Share dialog opened. The run continues behind the dialog. */
  let fixed: PlaygroundState | undefined;
  store.subscribe((state) => {
    if (state.dialog !== 'share') fixed = undefined;
    else if (fixed === undefined || fixed.frame?.run.generation !== state.frame?.run.generation) {
      fixed = state;
      // The dialog reports the same error when it exports the run.
      env.controller.fixSharedRun().catch(() => undefined);
    }
  });
  keepSharedLayout(tools);
  const share = (playing: boolean, from?: PlaygroundState): Promise<SharedRun> => {
    const shown = from ?? store.getState();
    const view = viewOf(shown, playing, outgoingNote(store.getState()));
    return env.controller.share(view, shown.frame?.now === shown.frame?.head, from !== undefined);
  };
  const withAddress = ({ fragment, fragmentLength, ...rest }: SharedRun): ExportedRun => ({
    ...rest,
    address: fragment === undefined ? undefined : env.addressWith(fragment),
    length: fragmentLength,
  });
  return {
    /**
     * Exports the run so far as a URL and as file contents. Rejects if the run cannot be reproduced
     * from its commands alone.
     */
    sharedRun: async (playing: boolean) => withAddress(await share(playing)),
    /** Exports the run as it was when the Share dialog opened, with the current note. */
    sharedMoment: async (playing: boolean) => withAddress(await share(playing, fixed)),
    /** Opens the current view as a full page in a new tab. */
    openWhole: () => {
      const shared = share(store.getState().frame?.playing ?? false);
      env.openTab(shared.then(({ fragment = '' }) => env.addressWith(fragment)));
    },
    setNote: (own: string) => {
      const ofLesson = lessonNoteOf(store.getState());
      store.setState(ofLesson ? { lessonNote: { ...ofLesson, own } } : { ownNote: own });
      send(env.controller.setNote(plainNote(own) ?? ''));
    },
    dismissNote: () => {
      store.setState(({ lessonNote }) => ({
        senderNote: undefined,
        lessonNote: lessonNote && { ...lessonNote, received: undefined },
      }));
      send(env.controller.dismissNote());
    },
  };
}
