/** Reads a failure from a file, a link or the storage. */

import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { decodeLeniently } from '#base/files/encoding.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import {
  FAILURE_FILE_BYTES_MAX,
  parseFailureFile,
  type ParsedFailureFile,
} from '#protocol/build-raft/failure-file.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { optionsOf, type Stage } from '#web/features/build-raft/saved/saved-work.ts';

/** Also rejects a failure that this release cannot put into words. */
export function readFailure(text: string): ParsedFailureFile {
  try {
    const parsed = parseFailureFile(text);
    if (parsed.type === 'ok') explainViolation(parsed.failure.violation, englishExplanations);
    return parsed;
  } catch {
    return { type: 'error', problem: 'damaged' };
  }
}

export async function readFailureFile(file: File): Promise<ParsedFailureFile> {
  if (file.size > FAILURE_FILE_BYTES_MAX) return { type: 'error', problem: 'too-large' };
  const buffer = await file.arrayBuffer().catch(() => undefined);
  return readFailure(decodeLeniently(new Uint8Array(buffer ?? [])));
}

/** Returns the stage whose tests include the run that failed. */
export function stageOfFailure({ step, run }: Failure): Stage {
  const hasDisk = run.events.some((event) => 'disk' in event && event.disk !== undefined);
  return hasDisk && step <= optionsOf('disk').step ? 'disk' : step;
}
