/** Actions for sharing a run: its moment, its note and its layout. */

import { shallow } from 'zustand/vanilla/shallow';
import type { Frame } from '#protocol/frame.ts';
import type { SharedRun } from '#protocol/shared-run.ts';
import type { ActionContext, ExportedRun } from '#web/store/actions/action-context.ts';
import { layoutViewOf, viewOf } from '#web/store/navigation/shared-view.ts';
import { lessonNoteOf, outgoingNote, plainNote } from '#web/store/run-note.ts';
import { layoutIn } from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** The page at the moment that the export dialog shows. */
export interface ExportedPage extends PlaygroundState {
  /** Whether the user is sharing a changed or shortened version of the open step. */
  readonly isCopy: boolean;
}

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

/**
 * Returns whether the page has gone to another run or moment, other than by playing. A seek or a
 * link that is still being replayed arrives after the Share dialog has opened.
 */
function hasJumped(
  fixed: PlaygroundState,
  before: Frame | undefined,
  frame: Frame | undefined,
): boolean {
  if (fixed.frame?.run.generation !== frame?.run.generation) return true;
  if (frame === undefined || frame.now === before?.now) return false;
  return fixed.isOpeningMoment || frame.isRewound || !(frame.playing || before?.playing === true);
}

export function shareActions(tools: ActionContext) {
  const { env, store, send } = tools;
  /** The page as it was when the Share dialog opened. The run continues behind the dialog. */
  let fixed: PlaygroundState | undefined;
  /** The moment that the Share dialog has passed on to the export dialog. */
  let exported: Pick<ExportedPage, 'frame' | 'lesson' | 'isCopy'> | undefined;
  store.subscribe((state, before) => {
    if (state.dialog !== 'export') exported = undefined;
    if (state.dialog !== 'share') fixed = undefined;
    else if (fixed === undefined || hasJumped(fixed, before.frame, state.frame)) {
      fixed = state;
      // The dialog reports the same error when it exports the run.
      env.controller.fixSharedRun().catch(() => undefined);
    }
  });
  keepSharedLayout(tools);
  const share = (
    playing: boolean,
    isHandout = false,
    from?: PlaygroundState,
  ): Promise<SharedRun> => {
    const shown = from ?? store.getState();
    const view = viewOf(shown, playing, outgoingNote(store.getState()));
    const isPresent = shown.frame?.now === shown.frame?.head;
    return env.controller.share(view, isPresent, { isFixed: from !== undefined, isHandout });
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
     * @param isHandout whether to leave out everything that does not lead to the displayed moment
     */
    sharedRun: async (playing: boolean, isHandout = false) =>
      withAddress(await share(playing, isHandout)),
    /** Returns the frame that `sharedMoment` exports. It changes only with the store's state. */
    sharedFrame: () => fixed?.frame,
    /** Exports the run as it was when the Share dialog opened, with the current note. */
    sharedMoment: async (playing: boolean, isHandout = false) =>
      withAddress(await share(playing, isHandout, fixed)),
    /**
     * Goes from the Share dialog to the export dialog, at the same moment.
     * @param shared undefined if the run cannot be shared
     */
    exportMoment: (shared: ExportedRun | undefined, isHandout: boolean) => {
      const { frame, lesson } = fixed ?? store.getState();
      const now = shared?.at ?? frame?.now ?? 0;
      const head = isHandout ? now : Math.max(now, frame?.head ?? 0);
      const isCopy = isHandout || shared?.isUnchangedLesson === false;
      exported = { frame: frame && { ...frame, now, head }, lesson, isCopy };
      store.setState({ dialog: 'export', loadFailed: false });
    },
    exportedPage: (): ExportedPage => ({ ...store.getState(), isCopy: false, ...exported }),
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
    setPicture: (picture: string) => send(env.controller.setPicture(picture)),
    dismissNote: () => {
      store.setState(({ lessonNote }) => ({
        senderNote: undefined,
        lessonNote: lessonNote && { ...lessonNote, received: undefined },
      }));
      send(env.controller.dismissNote());
    },
  };
}
