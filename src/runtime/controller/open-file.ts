/** Parses an imported file into something that can replace the current run. Has no side effects. */

import type { ProgramRegistry } from '#terminal/program.ts';
import { detectFileType, isEnvironmentFile, isStartScript } from '#base/files/file-type.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { parseRuns, type SeveralRuns } from '#runtime/share/parse-run.ts';
import type { Bytes } from '#base/bytes.ts';
import { loadGuardedScenario } from '#runtime/memory/load-guarded-scenario.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';

export type ImportedFile =
  | { readonly type: 'run'; readonly run: RunExport }
  | SeveralRuns
  | { readonly type: 'lesson'; readonly text: string }
  /**
   * `printed` is the scenario's terminal output. `end` is when its last line finished, in virtual
   * µs.
   */
  | {
      readonly type: 'script';
      readonly spec: RunSpec;
      readonly printed: string;
      readonly end: number;
    }
  | { readonly type: 'error'; readonly reason: OpenFileError };

const failed = (reason: OpenFileError): ImportedFile => ({ type: 'error', reason });
const CONFIGURATION = failed({ type: 'other', kind: 'configuration' });

/**
 * Detects a file's type and parses it.
 * @param name file name for messages
 */
export function readImportedFile(
  name: string,
  file: Bytes,
  programs: ProgramRegistry,
): ImportedFile {
  const given = detectFileType(file);
  switch (given.type) {
    case 'problem':
    case 'other':
      return failed(given);
    case 'lesson':
      return given;
    case 'run': {
      const read = parseRuns(given.text);
      if (read.type === 'runs') return read;
      return read.type === 'ok'
        ? { type: 'run', run: read.run }
        : failed({ type: 'run', where: read.where, message: read.message });
    }
    case 'script': {
      // It lacks its title, which the lesson's reader reports.
      if (isLesson(given.text)) return { type: 'lesson', text: given.text };
      if (isEnvironmentFile(name, given.text)) return CONFIGURATION;
      const loaded = loadGuardedScenario(name, given.text, programs);
      if (loaded.type === 'ok') return { ...loaded, type: 'script' };
      return isStartScript(given.text)
        ? CONFIGURATION
        : failed({ type: 'script', message: loaded.message });
    }
  }
}

/** Parses the runs in a file. Returns undefined for any other type of file. */
export function readRunFile(file: Bytes): SeveralRuns | undefined {
  const given = detectFileType(file);
  const read = given.type === 'run' ? parseRuns(given.text) : undefined;
  return read?.type === 'runs' ? read : read && { type: 'runs', runs: [{ ...read, name: '' }] };
}
