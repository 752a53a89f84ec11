import type { PageUpdates } from '#runtime/controller/page-updates.ts';
import type { RunManager } from '#runtime/controller/run-manager.ts';
import type { Guide } from '#runtime/controller/session-hooks.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';

/** The state that a session shares with its parts. See session.ts for each member. */
export interface SessionState {
  readonly run: LiveRun | undefined;
  readonly guide: Guide | undefined;
  readonly isPlaying: boolean;
  readonly hasFailed: boolean;
  readonly travel: TimeTravel;
  readonly keeper: RunManager;
  readonly updates: PageUpdates;
}
