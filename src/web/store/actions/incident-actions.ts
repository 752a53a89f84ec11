/**
 * Actions for logs imported from real members. Logs are parsed in the background and can then be
 * reproduced in the simulator.
 */

import type { IncidentReportResult } from '#analysis/incident/imported-logs.ts';
import type { BookmarkView } from '#protocol/controller.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { showTool, toolOf } from '#web/store/navigation/analyze-route.ts';
import { SHOW_RUN, type PlaygroundState } from '#web/store/state.ts';

type Failed = Extract<IncidentReportResult, { readonly type: 'error' }>;

function unopened({ problem }: Failed): OpenFileError {
  if (problem.type !== 'no-log') return { type: 'problem', problem };
  return problem.kind === undefined ? { type: 'no-log' } : { type: 'other', kind: problem.kind };
}

export function incidentActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const clearLogs = (): void => {
    end?.();
    end = undefined;
    store.setState({ incident: undefined });
  };
  /** @param otherwise the error to report if the files are not logs */
  const read = (files: readonly File[], isSample: boolean, otherwise?: OpenFileError): void => {
    end?.();
    const before = store.getState();
    const asked = env.readIncident(files, (part) => {
      store.setState(({ incident }) =>
        incident?.files === files ? { incident: { ...incident, part } } : {},
      );
    });
    end = asked.end;
    store.setState({
      ...showTool('logs'),
      incident: { files, isSample, part: 0, answer: undefined },
      unopened: undefined,
    });
    /** Returns to the previous page and report, so that a wrong file loses nothing. */
    const fail = (failure: Partial<PlaygroundState>): void => {
      const { incident, route } = store.getState();
      if (incident?.files !== files) return;
      store.setState({
        ...failure,
        incident: before.incident?.answer === undefined ? undefined : before.incident,
        route: toolOf(route) === 'logs' ? before.route : route,
      });
    };
    const refuse = (name: string, reason: OpenFileError): void =>
      fail({ unopened: { name, reason } });
    void asked.answer.then(
      (answer) => {
        const { incident } = store.getState();
        if (answer.type === 'error') refuse(answer.file, otherwise ?? unopened(answer));
        // Ignore the result if other logs have been opened since.
        else if (incident?.files === files) store.setState({ incident: { ...incident, answer } });
      },
      (error: unknown) => {
        if (isLoadFailure(error)) fail({ loadFailed: true });
        else refuse(files[0]?.name ?? '', { type: 'unreadable' });
      },
    );
  };
  return {
    openLogs: (files: readonly File[], otherwise?: OpenFileError) => read(files, false, otherwise),
    openSampleLogs: (files: readonly File[]) => read(files, true),
    clearLogs,
    playFirst: async (
      name: string,
      scenarios: Iterable<string>,
      atEnd?: { readonly bookmarks: readonly Pick<BookmarkView, 'at' | 'name'>[] },
    ): Promise<string | undefined> => {
      let failure: string | undefined;
      for (const text of scenarios) {
        const { active } = store.getState().terminals;
        const answer = await env.controller.openFile(
          name,
          new TextEncoder().encode(text),
          active,
          atEnd !== undefined,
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
    },
  };
}
