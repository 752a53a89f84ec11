/** Dependencies of the store's actions. */

import type { SharedRun } from '#protocol/shared-run.ts';
import type { DiagnosedFiles } from '#analysis/findings/diagnosed-files.ts';
import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { StoreApi } from 'zustand/vanilla';
import type { Attach } from '#protocol/remote.ts';
import type { DecisionPointResult, DecisionPointInput } from '#protocol/explain/decision-point.ts';
import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';
import type { CallQueue } from '#web/store/call-queue.ts';
import type { Preferences } from '#web/store/saved/preferences.ts';
import type { PlanEnvironment, PlanStore } from '#web/store/plans/plan-store.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { VirtualClock } from '#web/store/virtual-clock.ts';

/** Browser services used by the page, abstracted so that tests can run without a browser. */
export interface PageEnvironment extends PlanEnvironment {
  /** Navigates to a remote cluster's page. Undefined if there is no server to proxy requests. */
  readonly attach?: Attach | undefined;
  /** The host port of the first member; undefined if no server opens client ports for this page. */
  readonly clientPort?: number | undefined;
  /**
   * Checks a client history for linearizability. Calling `end` cancels the check, and `answer` then
   * never settles.
   */
  readonly judgeHistory: (
    file: Uint8Array,
    options: HistoryOptions,
  ) => { readonly answer: Promise<HistoryCheckResult>; readonly end: () => void };
  /**
   * Reads the keys starting with `prefix` from a real etcd snapshot file. Calling `end` cancels the
   * read.
   */
  readonly readSnapshot: (
    file: File,
    prefix: string,
  ) => { readonly answer: Promise<SnapshotImportResult>; readonly end: () => void };
  /**
   * Diagnoses a real cluster from its files and reports progress from 0 to 1. Calling `end` cancels
   * it, and `answer` then never settles.
   */
  readonly diagnoseFiles: (
    files: readonly File[],
    onProgress: (part: number) => void,
  ) => { readonly answer: Promise<DiagnosedFiles>; readonly end: () => void };
  /** Checks whether a sketched state is reachable. */
  readonly checkSketch: (drawing: StateSketch) => {
    readonly answer: Promise<ReplayedResult>;
    readonly end: () => void;
  };
  /** Replays a run to find when its outcome was decided, and reports progress from 0 to 1. */
  readonly findDecision: (
    run: DecisionPointInput,
    onProgress: (part: number) => void,
  ) => { readonly answer: Promise<DecisionPointResult>; readonly end: () => void };
  /** Deletes the offline copy of the site and the samples of real clusters. */
  readonly deleteSiteData?: (() => Promise<void>) | undefined;
  readonly languages: readonly string[];
  readonly prefersDark: boolean;
  readonly lessons: LessonFiles;
  /** Returns the wall-clock time in ms. */
  readonly wall: () => number;
  /**
   * Copies text to the clipboard. Resolves to false if the browser denies it. WebKit allows it only
   * during a click, so pass a promise instead of awaiting the text first.
   */
  readonly copy: (text: string | Promise<string>) => Promise<boolean>;
  /** Returns this page's URL with a different fragment. */
  readonly addressWith: (fragment: string) => string;
  /** Opens a URL in a new tab. */
  readonly openTab: (address: Promise<string>) => void;
}

/** A run exported as a link and a file. */
export interface ExportedRun extends Omit<SharedRun, 'fragment' | 'fragmentLength'> {
  /** Undefined if the run is too long for a link. */
  readonly address: string | undefined;
  /** Length of the link's fragment, even if it is too long to use. */
  readonly length: number;
}

export type MemberVerb = 'kill' | 'restart' | 'freeze' | 'thaw' | 'isolate' | 'timeout' | 'wipe';

/** Lazily loaded lesson files. */
export interface LessonFiles {
  /** Resolves to undefined for an unknown name. */
  readonly text: (name: string) => Promise<string | undefined>;
}

/** Context shared by all action groups. */
export interface ActionContext {
  readonly env: PageEnvironment;
  readonly store: StoreApi<PlaygroundState>;
  readonly clock: VirtualClock;
  readonly plans: PlanStore;
  /** Awaits a call in the background and shows its error if it fails. */
  readonly send: (call: Promise<unknown>) => void;
  readonly exclusively: CallQueue['exclusively'];
  /**
   * Runs a click's shell command, showing it as the last command and echoing it in the terminal.
   */
  readonly click: (line: string) => void;
  readonly prefer: (preferences: Partial<Preferences>) => void;
}
