/** The user's requests as a checkpoint stores them. */

import type { Bytes } from '#base/bytes.ts';
import type { PanelRequest } from '#protocol/panel-request.ts';
import type { SavedRecords } from '#runtime/requests/request-records.ts';
import type { SavedTranscript } from '#runtime/client-panel/transcript-log.ts';

export const REQUESTS_FORMAT = 2;

/** The user's last command outside the panel. */
export interface TypedCommand {
  readonly process: string;
  /** Undefined if the page cannot summarize its output. */
  readonly request?: PanelRequest | undefined;
}

export interface SavedRequests {
  readonly format: typeof REQUESTS_FORMAT;
  readonly requests: readonly (readonly [process: string, request: PanelRequest])[];
  readonly hasDropped: boolean;
  readonly followed: readonly { readonly process: string }[];
  readonly trace: readonly Bytes[];
  /** Null if nothing was typed. Absent in older checkpoints. */
  readonly typed?: TypedCommand | null;
  /** Absent in older checkpoints, whose list of requests then starts empty. */
  readonly transcript?: SavedTranscript;
  readonly records: SavedRecords;
}
