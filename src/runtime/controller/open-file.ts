/** Parses an imported file into something that can replace the current run. Has no side effects. */

import type { ProgramRegistry } from '#terminal/program.ts';
import { detectFileType } from '#base/files/file-type.ts';
import type { RunExport } from '#runtime/share/export-run.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import type { Bytes } from '#base/bytes.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';

export type ImportedFile =
  | { readonly type: 'run'; readonly run: RunExport }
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
      const read = parseSharedRun(given.text);
      return read.type === 'ok'
        ? { type: 'run', run: read.run }
        : failed({ type: 'run', where: read.where, message: read.message });
    }
    case 'script': {
      const loaded = loadScenario(name, given.text, programs);
      return loaded.type === 'ok'
        ? { ...loaded, type: 'script' }
        : failed({ type: 'script', message: loaded.message });
    }
  }
}
