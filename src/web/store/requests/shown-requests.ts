/** The Client panel's requests: those in the frame, and those that have not reached the run. */

import { historyOf, type BranchTime } from '#protocol/branch-history.ts';
import type { TerminalEvent, Update } from '#protocol/controller.ts';
import { STOPPED_CODE, type PanelRequest } from '#protocol/panel-request.ts';
import { currentBranch, type TimelineState } from '#web/store/terminal/recorded-output.ts';

/** A request that is in transit to the simulator, or was refused by it. Its ID is negative. */
export interface UnsentRequest extends PanelRequest, BranchTime {
  /** The ID of the run's newest request when this one was made. */
  readonly after: number;
}

interface RequestsState extends TimelineState {
  readonly unsentRequests: readonly UnsentRequest[];
}

export const isRunning = ({ code }: PanelRequest): boolean => code === undefined;

/** Returns whether a request was made on this branch, no later than the displayed time. */
function wasMade(request: UnsentRequest, { frame, branches }: TimelineState): boolean {
  const branch = currentBranch(branches);
  return (
    request.at <= (frame?.now ?? 0) &&
    (branch === undefined || historyOf(branches, branch)(request))
  );
}

/** Returns the requests at the displayed time, oldest first. */
export const shownRequests = (state: RequestsState): readonly PanelRequest[] => [
  ...(state.frame?.requests?.list ?? []),
  ...state.unsentRequests.filter((request) => wasMade(request, state)),
];

/**
 * Returns the requests other than watches, newest first, and those that are always listed. A result
 * that arrived after the newest request was sent comes first.
 */
export function listResponses(shown: readonly PanelRequest[]): {
  readonly requests: readonly PanelRequest[];
  readonly current: readonly PanelRequest[];
} {
  const newestFirst = shown.filter(({ input }) => input.method !== 'watch').toReversed();
  const requests = newestFirst.toSorted((a, b) => Number(!a.isLate) - Number(!b.isLate));
  const current = requests.filter(
    (each) => each === newestFirst[0] || each.isLate === true || isRunning(each),
  );
  return { requests, current };
}

const isWrite = ({ input }: PanelRequest): boolean =>
  input.method === 'put' || input.method === 'del';

export const isFailedWrite = (request: PanelRequest): boolean =>
  isWrite(request) && ![undefined, 0, STOPPED_CODE].includes(request.code);

/**
 * Returns an earlier write to compare the latest one with: one that had the opposite result in the
 * same partition, or else a failure directly before a success in a partition.
 */
export function counterpartOf([latest, ...earlier]: readonly PanelRequest[]):
  | PanelRequest
  | undefined {
  if (latest === undefined || !isWrite(latest) || !latest.partition?.length) return undefined;
  const sides = JSON.stringify(latest.partition);
  return earlier.find((each, at) => {
    if (each.predatesPartition) return false;
    const isSameSplit = JSON.stringify(each.partition) === sides;
    // A write to the minority can time out after the repair.
    if (latest.code === 0) return isFailedWrite(each) && (isSameSplit || at === 0);
    return isSameSplit && isWrite(each) && each.code === 0;
  });
}

/**
 * Returns the user's latest request, clicked or typed, if it has finished and the network is as it
 * was then. Inside a later partition, an earlier OK would look like a write that a minority has
 * committed. A failed write stays until the next request.
 */
export function currentResponse(state: RequestsState): PanelRequest | undefined {
  const { requests, partition } = state.frame ?? {};
  const { typed, latestId = 0 } = requests ?? {};
  const clicked = shownRequests(state).findLast(({ input }) => input.method !== 'watch');
  if (clicked !== undefined && clicked.id < 0 && isRunning(clicked)) return undefined;
  const newest = [clicked, typed].find((each) => each !== undefined && each.id >= latestId);
  if (newest === undefined || isRunning(newest)) return undefined;
  const late = newest === clicked ? requests?.list.find(({ isLate }) => isLate) : undefined;
  const latest = late ?? newest;
  if (isFailedWrite(latest)) return latest;
  if (latest.predatesPartition && partition?.length) return undefined;
  return JSON.stringify(latest.partition) === JSON.stringify(partition) ? latest : undefined;
}

/** Returns whether a watch is hidden. Dismissing it does not hide the time when it was running. */
export const isDismissed = (watch: PanelRequest, dismissed: readonly number[]): boolean =>
  !isRunning(watch) && dismissed.includes(watch.id);

/** Only its terminal knows why a request could not start. */
function withRefusal(request: UnsentRequest, event: TerminalEvent): UnsentRequest {
  if (event.terminal !== request.terminal) return request;
  if (event.type === 'output' && event.stderr)
    return { ...request, stderr: request.stderr + event.text };
  return event.type === 'exit' && request.stderr !== ''
    ? { ...request, code: event.code }
    : request;
}

/** Returns the requests that the run still lacks after an update. */
export function stillUnsent(
  unsent: readonly UnsentRequest[],
  { frame, terminal: events, feedReset }: Update,
): readonly UnsentRequest[] {
  if (unsent.length === 0) return unsent;
  return unsent.flatMap((request) => {
    if (!isRunning(request)) return [request];
    const { terminal, after } = request;
    if (frame.requests?.list.some((each) => each.terminal === terminal && each.id > after))
      return [];
    const next = events.reduce(withRefusal, request);
    const isOver =
      feedReset || events.some((each) => each.type === 'exit' && each.terminal === terminal);
    return isOver && isRunning(next) ? [] : [next];
  });
}

export const isPutting = (state: RequestsState): boolean =>
  shownRequests(state).some((each) => each.input.method === 'put' && isRunning(each));
