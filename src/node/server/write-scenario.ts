import { writeFileSync } from 'node:fs';

import { errorMessage } from '#base/error-message.ts';
import { whyUnreadable } from '#sim/run/scenario-limits.ts';

/**
 * Writes a scenario file, unless it could not be read back.
 * @returns why the file was not written, or undefined if it was
 */
export function writeScenario(file: string, script: string): string | undefined {
  const problem = whyUnreadable(script);
  if (problem !== undefined) return problem;
  try {
    writeFileSync(file, script);
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}
