/** The Client panel's requests, as the run knows them. Checkpoints store these fields. */

import type { RecordedRequest } from '#protocol/request-record.ts';

/** The exit code of a request that the user stopped. */
export const STOPPED_CODE = 130;

/**
 * Input from the request form. `prefix` makes get, delete and watch apply to all keys that start
 * with `key`.
 */
export type RequestInput =
  | { readonly method: 'put'; readonly key: string; readonly value: string }
  | { readonly method: 'del' | 'watch'; readonly key: string; readonly prefix: boolean }
  | {
      readonly method: 'get';
      readonly key: string;
      readonly prefix: boolean;
      readonly serializable?: boolean;
    };

export interface WatchEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

export interface PanelRequest {
  /** Increases along a branch. */
  readonly id: number;
  readonly terminal: string;
  /** A long value is cut off, as is long output. */
  readonly input: RequestInput;
  /** The members at its endpoints. */
  readonly members: readonly string[];
  /** The name that the panel logged in with, or '' for none. Absent in older checkpoints. */
  readonly user?: string;
  readonly stdout: string;
  readonly stderr: string;
  /** The number of keys that a get with a prefix returned. Absent in older checkpoints. */
  readonly keyCount?: number;
  /** etcdctl's exit code. Omitted while it runs. */
  readonly code?: number;
  /** Set while it waits for an election. */
  readonly awaitsLeader?: true;
  /** How far it has come. Unknown for a watch, and for a slow request under heavy traffic. */
  readonly progress?: RequestProgress | undefined;
  /** The sides of the partition when it ended. */
  readonly partition?: readonly (readonly string[])[];
  /** Set once another partition has started since it ended, even one with the same sides. */
  readonly predatesPartition?: true;
  /** Set if it ended after a later request was sent, until another one starts or ends. */
  readonly isLate?: true;
  /** Absent if it simply succeeded, or has not ended yet. */
  readonly record?: RecordedRequest | undefined;
  /** A watch's latest events, newest first. */
  readonly events: readonly WatchEvent[];
  /** Whether the watch may have had earlier events. */
  readonly hasDroppedEvents: boolean;
}

export interface PanelRequests {
  /** Oldest first. */
  readonly list: readonly PanelRequest[];
  /** Whether there were earlier responses. */
  readonly hasDropped: boolean;
  /** The ID of the user's newest command that is running or was typed, or 0 if there is none. */
  readonly latestId: number;
  /** When the user's latest request ended, in virtual µs. */
  readonly endedAt?: number | undefined;
  /** The last typed command, if a plain put, get or delete, with the member that it called. */
  readonly typed?: PanelRequest | undefined;
}

/** The furthest step that a request has reached. */
export type RequestStep =
  | {
      readonly type:
        | 'sent'
        | 'unreachable'
        | 'received'
        | 'no-leader'
        | 'confirming'
        | 'confirmed'
        | 'committed'
        | 'responding';
    }
  | { readonly type: 'forwarded' | 'forward-lost'; readonly leader: string }
  | {
      readonly type: 'replicating';
      readonly written: number;
      readonly quorum: number;
      /** Set once a later leader has replaced a copy of the entry. */
      readonly isOverwritten?: true;
    };

export interface RequestProgress {
  /** The member that the request was sent to. */
  readonly member: string;
  readonly step: RequestStep;
  /** Revision in the response, or 0 if there is none. */
  readonly revision: number;
}
