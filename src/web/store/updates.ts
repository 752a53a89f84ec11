/** Applies updates from the simulation worker to the state. */

import { withOwnLayout } from '#web/store/navigation/shared-view.ts';
import { plainNote } from '#web/store/run-note.ts';
import { isBugReport } from '#protocol/bug-report.ts';
import type { Notice, TerminalEvent, Update } from '#protocol/controller.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { Selection } from '#protocol/selection.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import { FEED_MAX, trimFeed } from '#protocol/trim-feed.ts';
import { isRevealed, withPoll } from '#web/store/polls.ts';
import { withMilestones } from '#web/store/milestones.ts';
import { recordLesson } from '#web/store/record-lesson.ts';
import { statusOf, withChangedRun } from '#web/store/data-state.ts';
import { NO_DRAFTS, withOnlyRuns } from '#web/store/drafts.ts';
import { isPosition, type NoticeState, type PlaygroundState } from '#web/store/state.ts';
import {
  currentBranch,
  recorded,
  type RecordedOutput,
} from '#web/store/terminal/recorded-output.ts';
import { EMPTY_LINE } from '#web/store/drafts.ts';
import { stillUnsent } from '#web/store/requests/shown-requests.ts';
import { keepUnchanged } from '#web/store/structural-share.ts';
import { withTakeoverUpdate } from '#web/store/takeover-game.ts';
import {
  withEntered,
  withJoined,
  withNote,
  withOutput,
  withRunning,
  type TerminalState,
} from '#web/store/terminal/terminal-history.ts';
import {
  screenOf,
  withReopenedTab,
  withScreen,
  type TerminalTabs,
} from '#web/store/terminal/terminal-tabs.ts';
import { textStart } from '#base/text/shorten.ts';
import { isOvertaken } from '#web/store/standing-notices.ts';

/** Terminal that runs the commands of clicks. */
export const PAGE_TERMINAL = 'page';

function withEvent(terminal: TerminalState, event: TerminalEvent): TerminalState {
  switch (event.type) {
    case 'output':
      return withOutput(terminal, event.text, event.stderr);
    case 'exit':
      return { ...terminal, busy: false, open: false, goesOn: false, code: event.code };
    case 'entered':
      return { ...withEntered(terminal, event.text, 'input'), busy: true };
    case 'running':
      return withRunning(terminal, event.note);
    case 'note':
      return withNote(terminal, event.note);
    case 'echo':
      return { ...terminal, isEchoOff: event.isOff };
    case 'more':
      return { ...terminal, busy: false, open: false, goesOn: true };
    case 'joined':
      return withJoined(terminal, event.start, event.line);
    case 'prompt':
      return { ...terminal, prompt: event.text };
    case 'needs-time':
      return terminal;
  }
}

function withRecordedEvent<T extends RecordedOutput>(
  command: T,
  event: TerminalEvent,
  state: PlaygroundState,
): T {
  if (event.type !== 'output' && event.type !== 'exit') return command;
  const output = withEvent(command.output, event);
  // An abandoned command frees its terminal, but does not end at any point on the timeline.
  const isAbandoned = event.type === 'exit' && event.isAbandoned === true;
  return isAbandoned ? { ...command, output } : recorded(command, output, state);
}

function withClickEvent(state: PlaygroundState, event: TerminalEvent): PlaygroundState {
  const { lastCommand } = state;
  if (lastCommand === undefined || event.type !== 'output' || !event.stderr) return state;
  return {
    ...state,
    lastCommand: {
      ...lastCommand,
      error: textStart(`${lastCommand.error ?? ''}${event.text}`, 500),
    },
  };
}

function withTerminalEvent(state: PlaygroundState, event: TerminalEvent): PlaygroundState {
  // Any non-output event sets or clears `needsTime`. Terminal tabs show their own notice instead.
  const isSeen = state.terminals.tabs.some(({ name }) => name === event.terminal);
  const asked =
    event.type === 'output' ||
    event.type === 'note' ||
    event.type === 'running' ||
    event.type === 'echo'
      ? state
      : { ...state, needsTime: event.type === 'needs-time' && !isSeen };
  if (event.terminal === PAGE_TERMINAL) return withClickEvent(asked, event);
  const isBack = event.type === 'running' && event.note !== undefined;
  const tabs = isBack ? withReopenedTab(asked.terminals, event.terminal) : asked.terminals;
  const terminals = withScreen(tabs, event.terminal, (screen) => withEvent(screen, event));
  if (terminals !== asked.terminals) return { ...asked, terminals };
  const outcome = event.type === 'exit' ? event.outcome : undefined;
  const data = withChangedRun(asked.data, event.terminal, (run) =>
    withRecordedEvent(outcome === undefined ? run : { ...run, outcome }, event, state),
  );
  return data === asked.data ? asked : { ...asked, data };
}

/** Marks a terminal as idle. Programs end with their run, even if they send no exit event. */
const ended = (terminal: TerminalState): TerminalState => ({
  ...terminal,
  busy: false,
  isEchoOff: false,
  open: false,
  goesOn: false,
  prompt: '',
});

const withEnded = (terminals: TerminalTabs): TerminalTabs => ({
  ...terminals,
  tabs: terminals.tabs.map((tab) => ({ ...tab, screen: ended(tab.screen) })),
});

/** Clears a half-typed password whose prompt has ended, since the input line would reveal it. */
function withoutPasswords(before: TerminalTabs, state: PlaygroundState): PlaygroundState {
  const { terminals, drafts } = state;
  const cleared = before.tabs
    .filter(({ name, screen }) => screen.isEchoOff && !screenOf(terminals, name).isEchoOff)
    .map(({ name }) => [name, EMPTY_LINE] as const);
  if (cleared.length === 0) return state;
  const lines = { ...drafts.lines, ...Object.fromEntries(cleared) };
  return { ...state, drafts: { ...drafts, lines } };
}

/** Defaults prompts to etcdctl's default endpoint, which belongs to the first member, if any. */
function withPrompts(terminals: TerminalTabs, first = '127.0.0.1:2379'): TerminalTabs {
  if (terminals.tabs.every((tab) => tab.screen.prompt !== '')) return terminals;
  const prompt = (screen: TerminalState): TerminalState =>
    screen.prompt === '' ? { ...screen, prompt: `${first} $` } : screen;
  return {
    ...terminals,
    tabs: terminals.tabs.map((tab) => ({ ...tab, screen: prompt(tab.screen) })),
  };
}

/** Returns false if the selected member does not exist in this frame. */
function isThere(selection: Selection | undefined, frame: Frame): boolean {
  return (
    selection?.type !== 'member' || frame.members.some((member) => member.name === selection.name)
  );
}

/** Returns true for notices that link to a different branch or an earlier run. */
const isOfBranches = ({ type }: Notice): boolean =>
  type === 'branched' || type === 'undone' || type === 'replaced';

const isOfSize = ({ type }: Notice): boolean =>
  type === 'run-too-large' || type === 'replay-too-large';

const isOfNames = ({ type }: Notice): boolean => type === 'run-named';

const isOfStorage = ({ type }: Notice): boolean => type === 'no-storage' || type === 'storage-full';

/** Returns true for notices that become obsolete when the run changes. */
const isOfRun = (notice: Notice): boolean =>
  notice.type === 'restored' ||
  notice.type === 'look-for' ||
  notice.type === 'second-tab' ||
  notice.type === 'run-elsewhere' ||
  notice.type === 'run-rebuilt' ||
  notice.type === 'run-missing' ||
  notice.type === 'run-unavailable' ||
  notice.type === 'bookmarks-full' ||
  notice.type === 'other-engine' ||
  notice.type === 'trace-compared' ||
  notice.type === 'past-forgotten' ||
  notice.type === 'older-past' ||
  isBugReport(notice) ||
  isOfSize(notice) ||
  isOfBranches(notice);

/**
 * Appends notices, keeping only the newest about branches, the run's size, storage and names.
 * Older ones are redundant, and the branch list shows every branch.
 */
function withNotices(
  before: readonly NoticeState[],
  noticed: readonly NoticeState[],
): readonly NoticeState[] {
  if (noticed.length === 0) return before;
  const renewed = [isOfBranches, isOfSize, isOfStorage, isOfNames].filter((isOf) =>
    noticed.some(({ notice }) => isOf(notice)),
  );
  const kept = before.filter(({ notice }) => !renewed.some((isOf) => isOf(notice)));
  return [...kept, ...noticed];
}

/**
 * Applies a lesson update. Resets the user's panel overrides when the lesson changes its panels.
 */
function withLesson(state: PlaygroundState, incoming: LessonView | 'none'): PlaygroundState {
  if (state.detour !== undefined)
    return withLesson({ ...state, ...state.detour, detour: undefined }, incoming);
  const { lesson } = state;
  const keepsPolls =
    state.lecture !== undefined || (incoming !== 'none' && lesson?.name === incoming.name);
  const polls = keepsPolls ? state.polls : {};
  // A leftover line would run together with the command that a lesson asks for.
  const name = incoming === 'none' ? undefined : incoming.name;
  const drafts = lesson?.name === name ? state.drafts : NO_DRAFTS;
  const isLeft = lesson?.name !== name && lesson?.name === state.lessonNote?.lesson;
  const lessonNote = isLeft ? undefined : state.lessonNote;
  if (incoming === 'none')
    return {
      ...state,
      lesson: undefined,
      openPanels: {},
      firstAnswers: {},
      polls,
      drafts,
      lessonNote,
    };
  const isSame = lesson?.name === incoming.name && lesson.panels.join() === incoming.panels.join();
  const next = {
    ...state,
    lesson: incoming,
    drafts,
    lessonNote,
    openPanels: isSame ? state.openPanels : {},
    polls: isRevealed(incoming)
      ? withPoll(polls, incoming, { revealed: incoming.chosen ?? '' })
      : polls,
    decided:
      lesson?.name === incoming.name && lesson.stepIndex === incoming.stepIndex
        ? state.decided
        : undefined,
    ...recordLesson(state, incoming),
  };
  if (incoming.isSuspended !== true) return next;
  const { openPanels, lastOpenedPanel } = next;
  const detour = { lesson: incoming, openPanels, lastOpenedPanel };
  const { picture } = incoming.guided ?? incoming.illustration ?? {};
  const hasSquares = picture?.details.includes('squares') === true;
  // A picture decides whether there is room for the log.
  const panels = (incoming.run ?? incoming.illustration) === undefined ? { log: true } : {};
  return { ...next, detour, hasSquares, lesson: undefined, openPanels: panels };
}

function withTakeover(state: PlaygroundState, incoming: TakeoverView | 'none'): PlaygroundState {
  if (incoming === 'none') return { ...state, takeover: undefined };
  // Lessons always show rationales and have no time limit.
  const game = state.lesson === undefined ? state.game : { ...state.game, grade: 'help' as const };
  return { ...state, takeover: incoming, game: withTakeoverUpdate(game, state.takeover, incoming) };
}

/** Returns true if the update switches to a different branch. */
const isOtherBranch = ({ branches: known }: PlaygroundState, { branches }: Update): boolean => {
  const [before, now] = [known, branches ?? known].map(currentBranch);
  return before !== undefined && before !== now;
};

/** Drops the Undo notice when the user goes back in time, because it describes the moment left. */
function afterRewind({ notices, frame }: PlaygroundState, update: Update): readonly NoticeState[] {
  const wentBack = update.frame.isRewound && update.frame.now < (frame?.now ?? 0);
  return wentBack ? notices.filter(({ notice }) => notice.type !== 'undone') : notices;
}

/** Drops the notices about a run or branch that the user has left, or about a deleted branch. */
function standingNotices(
  state: PlaygroundState,
  update: Update,
  fresh: boolean,
): readonly NoticeState[] {
  const isStored = update.frame.run.storage === 'browser';
  const isSolved = ({ notice }: NoticeState): boolean => isStored && isOfStorage(notice);
  if (fresh) return state.notices.filter((entry) => !isOfRun(entry.notice) && !isSolved(entry));
  const { branches } = update;
  const notices = afterRewind(state, update).filter(
    (entry) =>
      !hasRestarted(entry, update) && !isSolved(entry) && !isOvertaken(entry.notice, state, update),
  );
  if (branches === undefined) return notices;
  // A notice can arrive before the list that has its new branch.
  const isCurrent = (left: number): boolean =>
    !isOtherBranch(state, update) || currentBranch(state.branches) === left;
  return notices.filter(
    ({ notice }) =>
      (notice.type !== 'branched' && notice.type !== 'undone') ||
      (isCurrent(notice.left) && branches.some(({ id }) => id === notice.left)),
  );
}

/** Returns whether a notice is about the crash of a member that this update starts again. */
const hasRestarted = ({ notice }: NoticeState, { feed, feedReset }: Update): boolean =>
  notice.type === 'engine-failed' &&
  !feedReset &&
  feed.some(({ fact, member }) => fact.type === 'started' && member === notice.member);

/** Returns false if the last command was undone, or belongs to another branch or cluster. */
function keepsLastCommand(state: PlaygroundState, update: Update, fresh: boolean): boolean {
  const goesBack = (notice: Notice): boolean =>
    notice.type === 'undone' || (notice.type === 'replaced' && notice.back);
  if (update.notices.some(goesBack)) return false;
  if (!fresh)
    return !isOtherBranch(state, update) || update.notices.some(({ type }) => type === 'branched');
  const isOpened = update.opened !== undefined || typeof update.lesson === 'object';
  return !isOpened && state.lastCommand?.line.startsWith('play new') === true;
}

const showsSquares = (state: PlaygroundState, { opened, frame }: Update, fresh: boolean): boolean =>
  opened?.['cells'] === 'squares' || isPosition(frame) || (state.hasSquares && !fresh);

/**
 * Drops the edits and commands of a simulated run. When a real cluster is replaced, the user still
 * needs the edits, and the commands whose outcome is open.
 */
function dataForNewRun(
  { data, drafts }: PlaygroundState,
  { isRealCluster }: Update,
): Pick<PlaygroundState, 'data' | 'drafts'> {
  const runs = isRealCluster
    ? data.runs.filter((run) => ['busy', 'unknown'].includes(statusOf(run)))
    : [];
  return {
    data: { ...data, member: undefined, runs },
    drafts: { ...drafts, puts: isRealCluster ? withOnlyRuns(drafts.puts, runs) : {} },
  };
}

/** Applies an update to the state. A new run (a different generation) starts with an empty feed. */
export function withUpdate(state: PlaygroundState, update: Update): PlaygroundState {
  const fresh =
    state.frame !== undefined && state.frame.run.generation !== update.frame.run.generation;
  const kept = keepUnchanged(state.frame, update.frame);
  // Queries about the history are repeated for each new frame object.
  const frame = update.rebuiltFeed === undefined ? kept : { ...kept };
  const before = fresh || update.feedReset ? [] : state.feed;
  // Replayed events do not count toward milestones.
  const seen = update.feedReset
    ? state.preferences.seen
    : withMilestones(
        state.preferences.seen,
        update.feed,
        (update.lesson ?? state.lesson) ? undefined : frame,
      );
  // A mismatch that arrives with a run's first frame was found in the previous run.
  const told = update.notices.filter(({ type }) => !fresh || type !== 'replay-differs');
  const noticed = told.map((notice, at) => ({
    id: (state.notices.at(-1)?.id ?? 0) + 1 + at,
    notice,
  }));
  const next: PlaygroundState = {
    ...state,
    phase: 'ready',
    frame,
    stored: keepUnchanged(state.stored, update.stored ?? state.stored),
    address: update.address ?? state.address,
    experiment: update.experiment ?? state.experiment,
    branches: update.branches ?? state.branches,
    bookmarks: update.bookmarks ?? state.bookmarks,
    clicker: keepUnchanged(state.clicker, update.clicker),
    breakpoints: update.breakpoints ?? state.breakpoints,
    stopped:
      update.stopped ??
      (frame.playing || frame.isRewound || fresh || isOtherBranch(state, update)
        ? undefined
        : state.stopped),
    feed:
      update.rebuiltFeed ??
      (update.feed.length === 0 ? before : trimFeed([...before, ...update.feed], FEED_MAX)),
    timeline: update.timeline ?? (fresh ? [] : state.timeline),
    notices: withNotices(
      keepUnchanged(state.notices, standingNotices(state, update, fresh)),
      noticed,
    ),
    preferences:
      seen === state.preferences.seen ? state.preferences : { ...state.preferences, seen },
    needsTime: state.needsTime && !frame.playing && !frame.isRewound,
    lastCommand: keepsLastCommand(state, update, fresh) ? state.lastCommand : undefined,
    selected: fresh || !isThere(state.selected, frame) ? undefined : state.selected,
    hasSquares: showsSquares(state, update, fresh),
    senderNote: fresh || update.opened ? plainNote(update.opened?.['note']) : state.senderNote,
    ownNote: update.ownNote ?? (fresh ? undefined : state.ownNote),
    choosing: fresh ? undefined : state.choosing,
    decided: fresh || isOtherBranch(state, update) ? undefined : state.decided,
    menu: fresh ? undefined : state.menu,
    terminals: withPrompts(
      fresh ? withEnded(state.terminals) : state.terminals,
      frame.members[0]?.name,
    ),
    unsentRequests: fresh ? [] : stillUnsent(state.unsentRequests, update),
    dismissedWatches: fresh || isOtherBranch(state, update) ? [] : state.dismissedWatches,
    ...(fresh ? dataForNewRun(state, update) : {}),
    endpoint: frame.members.some((member) => member.name === state.endpoint)
      ? state.endpoint
      : undefined,
  };
  const laidOut = fresh ? withOwnLayout(next) : next;
  const taught = update.lesson === undefined ? laidOut : withLesson(laidOut, update.lesson);
  const taken = update.takeover === undefined ? taught : withTakeover(taught, update.takeover);
  return withoutPasswords(state.terminals, update.terminal.reduce(withTerminalEvent, taken));
}
