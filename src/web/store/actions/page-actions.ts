/** Page-level actions: preferences, dialogs, notices, sharing and deleting stored data. */

import { SHOW_RUN, type MenuTarget, type PlaygroundState } from '#web/store/state.ts';
import { FILE_BYTES_MAX, LOG_BYTES_MAX } from '#base/files/read-error.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { joinProgress, NO_PROGRESS, writeProgress } from '#web/store/saved/course-progress.ts';
import { isProgressFile, readProgressFile } from '#web/store/saved/progress-file.ts';
import { incidentActions } from '#web/store/actions/incident-actions.ts';
import { historyActions } from '#web/store/actions/history-actions.ts';
import { lessonActions } from '#web/store/actions/lesson-actions.ts';
import { deletePreferences, readPreferences, type Theme } from '#web/store/saved/preferences.ts';
import { isSnapshot, snapshotActions } from '#web/store/actions/snapshot-actions.ts';
import { toolOf } from '#web/store/navigation/analyze-route.ts';
import { viewOf } from '#web/store/navigation/shared-view.ts';
import { INITIAL_TABS } from '#web/store/terminal/terminal-tabs.ts';
import type { Language } from '#web/i18n/locales.ts';

export function pageActions(tools: ActionContext) {
  const { env, store, send, prefer } = tools;
  const { openHistory, recheckHistory, clearHistory } = historyActions(tools);
  const { openSnapshot, readSnapshot, leaveSnapshot } = snapshotActions(tools);
  const { openLogs, openSampleLogs, playFirst, clearLogs } = incidentActions(tools);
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
  const openFile = async (file: File): Promise<void> => {
    if (await isSnapshot(file)) return openSnapshot(file);
    if (file.size > FILE_BYTES_MAX) {
      const max = file.size > LOG_BYTES_MAX ? LOG_BYTES_MAX : FILE_BYTES_MAX;
      const reason: OpenFileError = {
        type: 'problem',
        problem: { type: 'too-large', max, unpacked: false },
      };
      // Only logs may exceed the general size limit.
      return file.size > LOG_BYTES_MAX ? refuse(file.name, reason) : openLogs([file], reason);
    }
    const bytes = await file.arrayBuffer().catch(() => undefined);
    if (bytes === undefined) return refuse(file.name, { type: 'unreadable' });
    const text = new TextDecoder().decode(bytes);
    if (isProgressFile(text)) return openProgress(file.name, text);
    const answer = await env.controller.openFile(
      file.name,
      new Uint8Array(bytes),
      store.getState().terminals.active,
    );
    const other =
      answer.type === 'error' && answer.reason.type === 'other' ? answer.reason.kind : undefined;
    // Unrecognized text fails as a scenario. On a tool's page, that tool has the better message.
    const tool =
      answer.type === 'error' && answer.reason.type === 'script'
        ? toolOf(store.getState().route)
        : undefined;
    if (other === 'snapshot') openSnapshot(file);
    else if (answer.type === 'lesson') lessonActions(tools).openLessonText(file.name, answer.text);
    else if (other === 'history' || tool === 'history')
      openHistory(file.name, new Uint8Array(bytes));
    else if (other === 'member-log' || tool === 'logs') openLogs([file]);
    // The file may still be a log, since logs can be large when decompressed and can contain
    // invalid text bytes.
    else if (
      answer.type === 'error' &&
      answer.reason.type === 'problem' &&
      answer.reason.problem.type !== 'empty'
    )
      openLogs([file], answer.reason);
    else if (answer.type === 'error') refuse(file.name, answer.reason);
    else store.setState({ ...SHOW_RUN, unopened: undefined });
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
    /** Shows or dismisses the notice that a newer version of the site is available. */
    setUpdateReady: (updateReady: boolean) => {
      store.setState({ updateReady });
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
      store.setState({ dialog, loadFailed: false });
    },
    /**
     * Exports the run so far as a URL and as file contents. Rejects if the run cannot be reproduced
     * from its commands alone.
     */
    sharedRun: async (playing: boolean) => {
      const { fragment, fragmentLength, file } = await env.controller.share(
        viewOf(store.getState(), playing),
      );
      return {
        address: fragment === undefined ? undefined : env.addressWith(fragment),
        length: fragmentLength,
        file,
      };
    },
    /** Opens the current view as a full page in a new tab. */
    openWhole: () => {
      const { frame } = store.getState();
      const shared = env.controller.share(viewOf(store.getState(), frame?.playing ?? false));
      env.openTab(shared.then(({ fragment = '' }) => env.addressWith(fragment)));
    },
    /**
     * Opens the user's files. Multiple files are treated as logs. If a file cannot be opened, shows
     * the reason and keeps the current run.
     */
    openFile: (...files: readonly File[]) => {
      const [file, ...more] = files;
      const { route, incident } = store.getState();
      // While a report of the user's logs is shown, add the files to it.
      if (file !== undefined && toolOf(route) === 'logs' && incident?.isSample === false)
        openLogs([...incident.files, ...files]);
      else if (more.length > 0) openLogs(files);
      else if (file !== undefined) send(openFile(file));
    },
    openSampleLogs,
    clearLogs,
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
    traceJson: () => env.controller.traceJson(),
    /** @param id ID of the notice that offered this action */
    startOver: (id: number) => {
      dismissNotice(id);
      send(env.controller.startOver());
    },
    copy: env.copy,
    deleteStored: () => {
      const preferences = readPreferences(undefined);
      store.setState({
        preferences,
        course: NO_PROGRESS,
        dialog: undefined,
        notices: [],
        requests: [],
        terminals: INITIAL_TABS,
      });
      // After the change of state, which is itself stored.
      deletePreferences(env.storage);
      writeProgress(env.storage, NO_PROGRESS);
      send(Promise.all([env.controller.deleteStored(), env.deleteSiteData?.()]));
    },
  };
}
