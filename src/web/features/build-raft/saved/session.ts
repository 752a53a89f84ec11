/** The state of the page for one piece of code: its test results and what is shown beside it. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SavedFailure } from '#protocol/build-raft/failure-file.ts';
import type { CheckOutcome, SolutionRunner } from '#protocol/build-raft/job.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import {
  DEFAULT_BASE_SEED,
  unmeasuredTests,
  type CheckProgress,
  type CheckResult,
  type Failure,
} from '#protocol/build-raft/verdict.ts';
import { planReplacement, type Replacement } from '#web/features/build-raft/saved/backups.ts';
import {
  optionsOf,
  STAGES,
  type Stage,
  type Work,
} from '#web/features/build-raft/saved/saved-work.ts';
import { stageOfFailure } from '#web/features/build-raft/saved/saved-failure.ts';
import type { WorkStore } from '#web/features/build-raft/saved/work-store.ts';

export interface FinishedCheck {
  readonly type: 'finished';
  readonly code: string;
  readonly step: Stage;
  readonly outcome: CheckOutcome;
  /** Undefined for a saved failure, which comes without the results of the other tests. */
  readonly millis: number | undefined;
}

export type Check =
  | { readonly type: 'none' | 'canceled' }
  | { readonly type: 'running'; readonly progress: CheckProgress | undefined }
  | FinishedCheck;

/** The view beside the editor. `code` is the version that its line numbers refer to. */
export type SideView =
  | { readonly type: 'brief' }
  /** `startedAt` tells one start from the next, which may have the same code. */
  | {
      readonly type: 'live';
      readonly code: string;
      readonly step: Stage;
      readonly startedAt: number;
    }
  | {
      readonly type: 'replay';
      readonly code: string;
      readonly failure: Failure;
      readonly event: number | undefined;
      /** Set to start playing from `event`. The time tells one request from the next. */
      readonly playedAt?: number | undefined;
    };

export interface SessionState {
  readonly check: Check;
  readonly side: SideView;
}

export interface Session {
  readonly work: WorkStore;
  readonly store: StoreApi<SessionState>;
  readonly codeOf: (work: Work) => string;
  /** Tests the current code. A check that is still running is abandoned. */
  readonly runTests: (runner: Pick<SolutionRunner, 'startCheck'>) => void;
  readonly cancel: () => void;
  readonly show: (side: SideView) => void;
  readonly selectStep: (step: Stage) => void;
  readonly effectOfReplacing: (code: string) => Replacement['effect'];
  /** Replaces the code as a whole, and keeps the present version as a backup if it was edited. */
  readonly replaceCode: (code: string, step?: Stage) => void;
}

const BRIEF: SideView = { type: 'brief' };

/** Returns the highest step that counts as passed after a check of steps 1 to `step`. */
function passedAfter(before: number, step: Step, { tests, failure }: CheckResult): number {
  const [obstacle] = failure === undefined ? unmeasuredTests(tests) : [failure];
  if (obstacle === undefined) return Math.max(before, step);
  // The last failing run is tried first, so the earlier steps may not have been tested.
  const unfinished = tests.filter(({ passed, planned }) => passed < planned);
  const proven = tests.length === 0 ? 0 : Math.min(...unfinished.map((test) => test.step - 1));
  return Math.min(Math.max(before, proven), obstacle.step - 1);
}

/** Code that exports `manualDisk` takes the tests of that stage along with those of a step. */
function diskProgress(step: Step, result: CheckResult): Partial<Work> {
  if (result.manualDisk !== true) return {};
  const last = optionsOf('disk').step;
  if (result.failure !== undefined && result.failure.step <= last) return { passedDisk: false };
  return passedAfter(0, step, result) >= last ? { passedDisk: true } : {};
}

function initialState(saved: SavedFailure | undefined): SessionState {
  if (saved === undefined) return { check: { type: 'none' }, side: BRIEF };
  const { failure, source: code = '', changedVariables = [] } = saved;
  const outcome: CheckOutcome = {
    type: 'checked',
    result: { tests: [], failure },
    changedVariables,
  };
  return {
    check: { type: 'finished', code, step: stageOfFailure(failure), outcome, millis: undefined },
    side: { type: 'replay', code, failure, event: undefined },
  };
}

export function failureOf(check: Check): SavedFailure | undefined {
  if (check.type !== 'finished' || check.outcome.type !== 'checked') return undefined;
  const { result, changedVariables } = check.outcome;
  return result.failure && { failure: result.failure, source: check.code, changedVariables };
}

/**
 * @param skeletonFor returns a step's starter code. A new student gets that of step 1.
 * @param starters the versions of the code that need no backup
 */
export function createSession(
  work: WorkStore,
  skeletonFor: (step: Stage) => string,
  starters: readonly string[] = STAGES.map((step) => skeletonFor(step)),
): Session {
  const codeOf = ({ code }: Work): string => code ?? skeletonFor(1);
  const plan = (next: string): Replacement =>
    planReplacement(work.store.getState(), codeOf(work.store.getState()), next, starters);
  const store = createStore<SessionState>(() => initialState(work.loadFailure()));
  let endCheck = (): void => undefined;
  const finish = (check: FinishedCheck): void => {
    const { code, step, outcome } = check;
    if (outcome.type !== 'checked') return store.setState({ check });
    const { failure } = outcome.result;
    work.change({
      ...(step === 'disk'
        ? { passedDisk: failure === undefined }
        : {
            passed: passedAfter(work.store.getState().passed, step, outcome.result),
            ...diskProgress(step, outcome.result),
          }),
      lastFailure: failure && { test: failure.test, seed: failure.seed },
    });
    work.storeFailure(failureOf(check));
    const { side } = store.getState();
    if (failure !== undefined)
      store.setState({ check, side: { type: 'replay', code, failure, event: undefined } });
    else store.setState({ check, side: side.type === 'replay' ? BRIEF : side });
  };
  return {
    work,
    store,
    codeOf,
    runTests: (runner) => {
      endCheck();
      const { step, lastFailure } = work.store.getState();
      const code = codeOf(work.store.getState());
      const startedAt = performance.now();
      const onProgress = (progress?: CheckProgress): void =>
        store.setState({ check: { type: 'running', progress } });
      onProgress();
      const options = { ...optionsOf(step), baseSeed: DEFAULT_BASE_SEED, first: lastFailure };
      const { answer, end } = runner.startCheck(code, options, onProgress);
      endCheck = end;
      void answer.then((outcome) =>
        finish({ type: 'finished', code, step, outcome, millis: performance.now() - startedAt }),
      );
    },
    cancel: () => {
      endCheck();
      if (store.getState().check.type === 'running')
        store.setState({ check: { type: 'canceled' } });
    },
    show: (side) => store.setState({ side }),
    selectStep: (step) => {
      work.change({ step });
      store.setState({ side: BRIEF });
    },
    effectOfReplacing: (code) => plan(code).effect,
    replaceCode: (code, step = work.store.getState().step) => {
      if (code === codeOf(work.store.getState())) work.change({ step });
      else work.change({ code, step, ...plan(code).backups });
    },
  };
}
