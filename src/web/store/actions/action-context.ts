/** What the actions of the page are made with. */

import type { IncidentAnswer } from '#analysis/incident/answer.ts';
import type { HistoryAnswer, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { Answer } from '#analysis/reachability/check.ts';
import type { StoreApi } from 'zustand/vanilla';
import type { AttachAnswer, AttachQuery } from '#protocol/remote.ts';
import type { SimController } from '#protocol/controller.ts';
import type { DecidedAnswer, ReplayedRun } from '#protocol/explain/decided.ts';
import type { SnapshotAnswer } from '#protocol/data/snapshot.ts';
import type { CallQueue } from '#web/store/call-queue.ts';
import type { Preferences, PreferenceStorage } from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { VirtualClock } from '#web/store/virtual-clock.ts';

/** What the page needs of the browser, so that tests can do without one. */
export interface Environment {
  /** Goes over to the page of a real cluster; undefined where no server asks one. */
  readonly attach?: ((query: AttachQuery) => Promise<AttachAnswer>) | undefined;
  /** The host port of the first member; undefined if no server opens client ports for this page. */
  readonly clientPort?: number | undefined;
  readonly controller: SimController;
  /** Judges what clients of a database asked and heard. `end`: the answer is no longer wanted, and never comes. */
  readonly judgeHistory: (
    file: Uint8Array,
    options: HistoryOptions,
  ) => { readonly answer: Promise<HistoryAnswer>; readonly end: () => void };
  /** Reads a snapshot file of a real etcd, with the keys that begin with `prefix`. `end`: as above. */
  readonly readSnapshot: (
    file: File,
    prefix: string,
  ) => { readonly answer: Promise<SnapshotAnswer>; readonly end: () => void };
  /**
   * Reads logs of real members; `onProgress` hears how much, from 0 to 1. `end`: the answer is no longer wanted, and
   * never comes.
   */
  readonly readIncident: (
    files: readonly File[],
    onProgress: (part: number) => void,
  ) => { readonly answer: Promise<IncidentAnswer>; readonly end: () => void };
  /** Answers whether a drawn state can happen. */
  readonly judgeDrawing: (drawing: StateSketch) => {
    readonly answer: Promise<Answer>;
    readonly end: () => void;
  };
  /** Plays a run again to find out when its outcome was decided; `onProgress` hears how much is done, from 0 to 1. */
  readonly findDecision: (
    run: ReplayedRun,
    onProgress: (part: number) => void,
  ) => { readonly answer: Promise<DecidedAnswer>; readonly end: () => void };
  readonly storage: PreferenceStorage | undefined;
  /** Deletes the offline copy of the site and the samples of real clusters. */
  readonly deleteSiteData?: (() => Promise<void>) | undefined;
  readonly languages: readonly string[];
  readonly prefersDark: boolean;
  readonly lessons: LessonFiles;
  /** Wall time, ms. */
  readonly wall: () => number;
  /** Copies text; false if the browser refuses. */
  readonly copy: (text: string) => Promise<boolean>;
  /** The address of this page with another fragment. */
  readonly addressWith: (fragment: string) => string;
  /** Opens a page in a tab of its own. */
  readonly openTab: (address: Promise<string>) => void;
}

/** A run that can be taken away. */
export interface SharedRun {
  /** Undefined for a run that is too long for a link. */
  readonly address: string | undefined;
  /** Characters that the fragment of the link has, or would have. */
  readonly length: number;
  readonly file: string;
}

export type MemberVerb = 'kill' | 'restart' | 'freeze' | 'thaw' | 'isolate' | 'timeout' | 'wipe';

/** The lessons of the course, as files that are loaded when they are wanted. */
export interface LessonFiles {
  /** In the order of the course. */
  readonly names: readonly string[];
  /** Undefined for a name that is none of them. */
  readonly text: (name: string) => Promise<string | undefined>;
}

/** What every group of actions is made with. */
export interface ActionContext {
  readonly env: Environment;
  readonly store: StoreApi<PlaygroundState>;
  readonly clock: VirtualClock;
  /** Waits for a call in the background; its failure is shown, never lost. */
  readonly send: (call: Promise<unknown>) => void;
  readonly exclusively: CallQueue['exclusively'];
  /** A click's line: shown as the last command, in the terminal, and sent. */
  readonly click: (line: string) => void;
  readonly prefer: (preferences: Partial<Preferences>) => void;
}
