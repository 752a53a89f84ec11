/** Page-level actions: preferences, dialogs, notices, sharing and deleting stored data. */

import { SHOW_RUN, type MenuTarget, type PlaygroundState } from '#web/store/state.ts';
import { decodeLeniently } from '#base/files/encoding.ts';
import { FILE_BYTES_MAX, LOG_BYTES_MAX } from '#base/files/read-error.ts';
import type { BookmarkView } from '#protocol/controller.ts';
import type { AddedRuns, OnRunProgress, OpenFileError } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { whileAddingRuns } from '#web/store/actions/adding-runs.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { joinProgress, NO_PROGRESS, writeProgress } from '#web/store/saved/course-progress.ts';
import { isProgressFile, readProgressFile } from '#web/store/saved/progress-file.ts';
import { diagnosisActions } from '#web/store/actions/diagnosis-actions.ts';
import { historyActions } from '#web/store/actions/history-actions.ts';
import { lessonActions } from '#web/store/actions/lesson-actions.ts';
import { deletePreferences, readPreferences, type Theme } from '#web/store/saved/preferences.ts';
import { isSnapshot, snapshotActions } from '#web/store/actions/snapshot-actions.ts';
import { toolOf } from '#web/store/navigation/analyze-route.ts';
import { INITIAL_TABS } from '#web/store/terminal/terminal-tabs.ts';
import { NO_DRAFTS } from '#web/store/drafts.ts';
import type { Language } from '#i18n/locales.ts';

/** Progress files are small, and decoding a large file would block the page. */
const PROGRESS_BYTES_MAX = 1024 * 1024;

export function pageActions(tools: ActionContext) {
  const { env, store, send, prefer, plans } = tools;
  const { openHistory, recheckHistory, clearHistory } = historyActions(tools);
  const { openSnapshot, readSnapshot, leaveSnapshot } = snapshotActions(tools);
  const { addToDiagnosis, ...diagnosis } = diagnosisActions(tools);
  const dismissNotice = (id: number): void => {
    store.setState((state) => ({ notices: state.notices.filter((each) => each.id !== id) }));
  };
  const refuse = (name: string, reason: OpenFileError): void => {
    store.setState({ unopened: { name, reason } });
  };
  /** Merges a progress file into the existing progress and shows the course. */
  const openProgress = (name: string, text: string): void => {
    const read = readProgressFile(text);
    if (read.type === 'error') return refuse(name, { ...read, type: 'run' });
    store.setState(({ course, route }) => ({
      course: joinProgress(course, read.progress),
      unopened: undefined,
      dialog: undefined,
      route: route.page === 'course' ? route : { page: 'course' },
    }));
  };
  /** Diagnoses a file that may be a log. If it is not, returns here and reports `reason`. */
  const tryAsLog = (file: File, reason: OpenFileError): void => {
    const { route } = store.getState();
    const giveUp = (): void => store.setState({ route, unopened: { name: file.name, reason } });
    addToDiagnosis([file], { onUnusable: giveUp, onOpensElsewhere: giveUp });
  };
  /** Short excerpts and status output have no format that `detectFileType` knows. */
  const isDiagnosable = async (...files: readonly File[]): Promise<boolean> => {
    if (files.every(({ name }) => /\.(?:play|sh)$/.test(name))) return false;
    try {
      return (await env.diagnoseFiles(files, () => undefined).answer).diagnosis !== undefined;
    } catch (error) {
      if (isLoadFailure(error)) store.setState({ loadFailed: true });
      return false;
    }
  };
  const showAdded = (addedRuns: AddedRuns): void => {
    store.setState({ addedRuns, dialog: 'runs', unopened: undefined });
    if (addedRuns.added > 0 || addedRuns.plans?.length) env.persistStorage?.();
  };
  const openFile = async (file: File): Promise<void> => {
    if (await isSnapshot(file)) return openSnapshot(file);
    if (file.size > FILE_BYTES_MAX) {
      const max = file.size > LOG_BYTES_MAX ? LOG_BYTES_MAX : FILE_BYTES_MAX;
      const reason: OpenFileError = {
        type: 'problem',
        problem: { type: 'too-large', max, unpacked: false },
      };
      // Only logs may exceed the general size limit.
      return file.size > LOG_BYTES_MAX ? refuse(file.name, reason) : tryAsLog(file, reason);
    }
    const bytes = await file.arrayBuffer().catch(() => undefined);
    if (bytes === undefined) return refuse(file.name, { type: 'unreadable' });
    const text = file.size > PROGRESS_BYTES_MAX ? '' : decodeLeniently(new Uint8Array(bytes));
    if (isProgressFile(text)) return openProgress(file.name, text);
    const { active } = store.getState().terminals;
    const open = (onProgress: OnRunProgress) =>
      env.controller.openFile(
        file.name,
        new Uint8Array(bytes),
        active,
        false,
        undefined,
        false,
        onProgress,
      );
    const answer = await whileAddingRuns(tools, open, 'runs');
    if (answer.type === 'ok' && answer.isNamed === true) env.persistStorage?.();
    if (answer.type === 'ok') return store.setState({ ...SHOW_RUN, unopened: undefined });
    if (answer.type === 'runs') return showAdded(answer.runs);
    if (answer.type === 'lesson')
      return lessonActions(tools).openLessonText(file.name, answer.text);
    const { reason } = answer;
    const kind = reason.type === 'other' ? reason.kind : undefined;
    // Unrecognized text fails as a scenario. On its own page, the checker has the better message.
    const isForChecker = reason.type === 'script' && toolOf(store.getState().route) === 'history';
    if (kind === 'snapshot') openSnapshot(file);
    else if (kind === 'history' || isForChecker) openHistory(file.name, new Uint8Array(bytes));
    else if (kind === 'member-log' || kind === 'configuration') addToDiagnosis([file]);
    // Logs can be large when decompressed, and can contain invalid text bytes.
    else if (reason.type === 'problem' && reason.problem.type !== 'empty') tryAsLog(file, reason);
    else if ((reason.type === 'script' || kind === 'data') && (await isDiagnosable(file)))
      addToDiagnosis([file]);
    else refuse(file.name, reason);
  };
  const diagnose = (files: readonly File[]): void =>
    addToDiagnosis(files, { onOpensElsewhere: (other) => send(openFile(other)) });
  const openSeveral = async (files: readonly File[]): Promise<void> => {
    const { addRunFiles } = await import('#web/store/actions/add-run-files.ts');
    const add = (onProgress: OnRunProgress) => addRunFiles(tools, files, onProgress);
    const { runs, others } = await whileAddingRuns(tools, add, 'runs');
    if (runs === undefined) return diagnose(files);
    const hasLogs = await isDiagnosable(...others);
    if (hasLogs) addToDiagnosis(others);
    const refused = others.map(({ name }) => ({ name, reason: 'not-a-run' }) as const);
    showAdded(hasLogs ? runs : { ...runs, failed: [...runs.failed, ...refused] });
  };
  /** Set while several files are told apart. Files that are opened later must not overtake them. */
  let sorting: Promise<unknown> | undefined;
  const openFiles = (files: readonly File[]): void => {
    const [file, ...more] = files;
    if (file === undefined) return;
    // The outcome of earlier files would be taken for that of these.
    store.setState({ unopened: undefined, addedRuns: undefined });
    if (more.length > 0) {
      const opened = openSeveral(files);
      sorting = Promise.allSettled([opened]).then(() => (sorting = undefined));
      send(opened);
    }
    // On the diagnosis page, a script that starts members is input and must not be run.
    else if (toolOf(store.getState().route) === 'logs') diagnose(files);
    else send(openFile(file));
  };
  const playFirst = async (
    name: string,
    scenarios: Iterable<string>,
    atEnd?: {
      readonly bookmarks: readonly Pick<BookmarkView, 'at' | 'name'>[];
      /** Whether a link can open the scenario again. */
      readonly isLinked?: boolean;
    },
    lookFor?: string,
  ): Promise<string | undefined> => {
    let failure: string | undefined;
    for (const text of scenarios) {
      const { active } = store.getState().terminals;
      const answer = await env.controller.openFile(
        name,
        new TextEncoder().encode(text),
        active,
        atEnd !== undefined,
        lookFor,
        atEnd?.isLinked,
      );
      if (answer.type === 'ok') {
        store.setState(SHOW_RUN);
        const marks = atEnd?.bookmarks ?? [];
        await Promise.all(marks.map(({ at, name: label }) => env.controller.bookmark(at, label)));
        return undefined;
      }
      failure =
        answer.type === 'error' && answer.reason.type === 'script' ? answer.reason.message : '';
    }
    return failure;
  };
  const openCopy = async (name: string, text: string): Promise<void> => {
    const reason = await env.controller.openCopy(text);
    if (reason === undefined) store.setState({ ...SHOW_RUN, unopened: undefined });
    else refuse(name, reason);
  };
  return {
    /**
     * Starts a cluster with keys copied from a real one.
     * @param name source name for error messages
     */
    openCopy: (name: string, text: string) => send(openCopy(name, text)),
    recheckHistory,
    clearHistory,
    readSnapshot,
    prefer,
    dismissNotice,
    /** Opens a menu at a window position, in px. */
    openMenu: (target: MenuTarget, x: number, y: number) => {
      store.setState({ menu: { target, x, y } });
    },
    closeMenu: () => {
      if (store.getState().menu !== undefined) store.setState({ menu: undefined });
    },
    setUpdate: (update: PlaygroundState['update']) => {
      store.setState({ update });
    },
    setLanguage: (language: Language) => {
      store.setState({ language });
      prefer({ language });
    },
    setTheme: (theme: Theme) => {
      store.setState({ theme });
      prefer({ theme });
    },
    /** Follows the system theme unless the user has chosen one. */
    setSystemTheme: (theme: Theme) => {
      store.setState(({ preferences }) => ({ theme: preferences.theme ?? theme }));
    },
    show: (dialog: PlaygroundState['dialog']) => {
      if (dialog !== 'snapshot') leaveSnapshot();
      store.setState({ dialog, loadFailed: false, addedRuns: undefined });
    },
    exportNamedRuns: (onProgress?: OnRunProgress) =>
      plans.adopt().then(() => env.controller.exportNamedRuns(onProgress)),
    /**
     * Opens the user's files. Of several files, runs are stored and the others are diagnosed
     * together. If a file cannot be opened, shows the reason and keeps the current run.
     */
    openFile: (...files: readonly File[]) => {
      if (sorting === undefined) openFiles(files);
      else send(sorting.then(() => openFiles(files)));
    },
    ...diagnosis,
    /**
     * Opens the first scenario that runs successfully. If none does, keeps the current run and
     * returns the last error.
     * @param atEnd if given, pauses at the end of the scenario and adds these bookmarks
     */
    playFirst,
    setLoadFailed: (loadFailed: boolean) => {
      store.setState({ loadFailed });
    },
    setBadParameter: (badParameter: PlaygroundState['badParameter']) => {
      store.setState({ badParameter });
    },
    dismissUnopened: () => {
      store.setState({ unopened: undefined });
    },
    /** Compares a branch with the current one. */
    showComparison: (branch: number) => {
      store.setState({ compared: branch, dialog: 'compare' });
    },
    compareBranches: (a: number, b: number) => env.controller.compareBranches(a, b),
    traceJson: (until?: number) => env.controller.traceJson(until),
    copy: env.copy,
    showUncopied: (uncopied: string | undefined) => store.setState({ uncopied, menu: undefined }),
    deleteStored: () => {
      const preferences = readPreferences(undefined);
      store.setState({
        preferences,
        ownLayout: undefined,
        course: NO_PROGRESS,
        dialog: undefined,
        notices: [],
        unsentRequests: [],
        terminals: INITIAL_TABS,
        drafts: NO_DRAFTS,
      });
      // After the change of state, which is itself stored.
      deletePreferences(env.storage);
      writeProgress(env.storage, NO_PROGRESS);
      plans.forget();
      send(
        Promise.all([
          env.controller.deleteStored().finally(plans.announce),
          env.deleteSiteData?.(),
        ]),
      );
    },
  };
}
