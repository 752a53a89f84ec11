/** Explains the violations of a headless run, and saves the runs that replay them. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { formatViolation } from '#analysis/checker/report/violation.ts';
import { errorMessage } from '#base/error-message.ts';
import { sensitiveWarning } from '#base/files/sensitive-content.ts';
import type { LoggedViolation, Replay } from '#node/server/violation-log.ts';
import { writeScenario } from '#node/server/write-scenario.ts';

const BLAME =
  'This is not a fault of your application. Unless the run breaks a rule or destroys data on ' +
  'purpose, it is a bug in the simulated cluster or its checks.';

/** Uses a private temporary folder, because the run may hold credentials. */
function save(replay: Replay | undefined): readonly string[] {
  if (replay === undefined) return ['The run was not saved: it was too long to be recorded.'];
  let file: string;
  try {
    file = join(mkdtempSync(join(tmpdir(), 'etcd-playground-')), 'violation.play');
  } catch (error) {
    return [`The run was not saved: ${errorMessage(error)}`];
  }
  const problem = writeScenario(file, replay.script);
  if (problem !== undefined) return [`The run was not saved: ${problem}`];
  return [
    `The run was saved as ${file}`,
    'Attach it to a bug report, or replay it with "etcd-playground scenario FILE --check".',
    ...(replay.sensitive.length === 0 ? [] : [sensitiveWarning(file, replay.sensitive)]),
  ];
}

/** Writes the files, and returns a message that names them. */
export function reportViolations(logged: readonly LoggedViolation[]): string {
  const lines = logged.flatMap(({ violation, replay }, index) => {
    const next = logged[index + 1];
    const isLastOfRun = next === undefined || next.replay !== replay;
    return [
      `violated: ${violation.property}`,
      `  ${formatViolation(violation)}`,
      ...(isLastOfRun ? save(replay) : []),
    ];
  });
  return [...lines, BLAME].join('\n');
}
