/**
 * Actions for logs imported from real members. Logs are parsed in the background and can then be
 * reproduced in the simulator.
 */

import type { IncidentReportResult } from '#analysis/incident/imported-logs.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { SHOW_RUN } from '#web/store/state.ts';

type Failed = Extract<IncidentReportResult, { readonly type: 'error' }>;

function unopened({ problem }: Failed): OpenFileError {
  if (problem.type !== 'no-log') return { type: 'problem', problem };
  return problem.kind === undefined ? { type: 'no-log' } : { type: 'other', kind: problem.kind };
}

export function incidentActions({ env, store, exclusively }: ActionContext) {
  let end: (() => void) | undefined;
  const leaveIncident = (): void => {
    end?.();
    end = undefined;
    if (store.getState().incident !== undefined) store.setState({ incident: undefined });
  };
  const openLogs = (files: readonly File[], otherwise?: OpenFileError): void => {
    end?.();
    const asked = env.readIncident(files, (part) => {
      store.setState(({ incident }) =>
        incident?.files === files ? { incident: { ...incident, part } } : {},
      );
    });
    end = asked.end;
    store.setState({
      incident: { files, part: 0, answer: undefined },
      dialog: 'incident',
      unopened: undefined,
    });
    const refuse = (name: string, reason: OpenFileError): void => {
      store.setState({ incident: undefined, dialog: undefined, unopened: { name, reason } });
    };
    void asked.answer.then(
      (answer) => {
        const { incident } = store.getState();
        // Ignore the result if other logs have been opened since.
        if (incident?.files !== files) return;
        if (answer.type === 'error') refuse(answer.file, otherwise ?? unopened(answer));
        else store.setState({ incident: { ...incident, answer } });
      },
      (error: unknown) => {
        if (isLoadFailure(error))
          store.setState({ incident: undefined, dialog: undefined, loadFailed: true });
        else refuse(files[0]?.name ?? '', { type: 'unreadable' });
      },
    );
  };
  return {
    openLogs,
    leaveIncident,
    addLogs: (files: readonly File[]) =>
      openLogs([...(store.getState().incident?.files ?? []), ...files]),
    playFirst: async (
      name: string,
      scenarios: Iterable<string>,
      toEnd = false,
    ): Promise<string | undefined> => {
      let failure: string | undefined;
      for (const text of scenarios) {
        const { active } = store.getState().terminals;
        const answer = await env.controller.openFile(
          name,
          new TextEncoder().encode(text),
          active,
          toEnd,
        );
        if (answer.type === 'ok') {
          leaveIncident();
          store.setState(SHOW_RUN);
          const { end: at } = answer;
          if (at !== undefined) await exclusively((controller) => controller.seek(at));
          return undefined;
        }
        failure =
          answer.type === 'error' && answer.reason.type === 'script' ? answer.reason.message : '';
      }
      return failure;
    },
  };
}
