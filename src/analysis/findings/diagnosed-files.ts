/** The result of diagnosing the files that a user gave to the page. */

import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { LogReadError } from '#analysis/logs/log-file.ts';

export type Refusal =
  | LogReadError
  /** The browser cannot read the file, for example because it has changed on disk. */
  | { readonly type: 'unreadable' }
  /** An earlier file has the same name and contents. */
  | { readonly type: 'duplicate' }
  /** Another part of the site opens this kind of file, such as a client history or a saved run. */
  | { readonly type: 'opens-elsewhere' };

export interface DiagnosedFiles {
  /** Covers the files that were not refused, in their order. Undefined if there are none. */
  readonly diagnosis: Diagnosis | undefined;
  /** For each file, why it was left out, if it was. */
  readonly refusals: readonly (Refusal | undefined)[];
}
