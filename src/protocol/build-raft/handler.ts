/**
 * One call of a student's handler, in the shape of the JSON lines protocol. The contract that these
 * types follow is `content/build-raft/api.d.ts`.
 */

import type { StackFrame, Trace } from '#protocol/build-raft/trace.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export type JsonObject = { readonly [key: string]: Json };

export type Operation =
  | { readonly type: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly type: 'get'; readonly key: string };

export type ClientRequest = {
  readonly clientId: string;
  readonly seq: number;
  readonly operation: Operation;
};

export type ClientReply =
  | { readonly ok: true; readonly value: string }
  | { readonly ok: false; readonly leaderId?: string | null };

export type LogEntry = { readonly term: number; readonly command: ClientRequest | null };

export type Snapshot = {
  /** The index and term of the last entry that the snapshot replaces. */
  readonly index: number;
  readonly term: number;
  readonly store: Readonly<Record<string, string>>;
  readonly extra: JsonObject;
};

export interface RaftState {
  readonly persistent: {
    readonly currentTerm: number;
    readonly votedFor: string | null;
    /** `log[0]` is a placeholder, so indexes start at 1. */
    readonly log: readonly LogEntry[];
    /** A program's log starts at this snapshot, but a recorded log is full; see `compacted`. */
    readonly snapshot?: Snapshot;
    readonly extra: JsonObject;
  };
  readonly volatile: {
    readonly role: 'follower' | 'candidate' | 'leader';
    readonly leaderId: string | null;
    readonly commitIndex: number;
    readonly lastApplied: number;
    readonly nextIndex: JsonObject;
    readonly matchIndex: JsonObject;
    readonly extra: JsonObject;
  };
}

export type PersistentState = RaftState['persistent'];

export type RaftMessage = JsonObject & { readonly type: string };

export type HandlerEvent =
  | { readonly type: 'start' }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'message'; readonly from: string; readonly message: RaftMessage }
  | { readonly type: 'persisted'; readonly tag: number }
  | { readonly type: 'request'; readonly request: ClientRequest };

export interface HandlerCall {
  readonly id: string;
  readonly peers: readonly string[];
  /** Seeds `ctx.random` for this call. */
  readonly seed: number;
  readonly state: RaftState;
  /** The member's state machine. */
  readonly store: Readonly<Record<string, string>>;
  readonly event: HandlerEvent;
  /** The most applied entries that the log may keep. Absent if there is no limit. */
  readonly maxLog?: number;
}

export type Effect = (
  | { readonly type: 'send'; readonly to: string; readonly message: RaftMessage }
  | { readonly type: 'setTimer'; readonly name: string; readonly ms: number }
  | { readonly type: 'cancelTimer'; readonly name: string }
  | { readonly type: 'apply'; readonly index: number }
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  | {
      readonly type: 'reply';
      readonly clientId: string;
      readonly seq: number;
      readonly reply: ClientReply;
    }
  | { readonly type: 'persist' }
  | { readonly type: 'persistLater'; readonly tag: number }
  | { readonly type: 'debug'; readonly text: string }
) & {
  /** The line of the student's code that caused it. Known only in traced calls. */
  readonly line?: number;
};

/** Why a handler gave no usable answer. */
export interface HandlerProblem {
  readonly kind:
    | 'exception'
    | 'invalid-state'
    | 'invalid-argument'
    | 'invalid-answer'
    | 'exited'
    | 'too-slow'
    | 'out-of-memory';
  /** The error's own text, or what was wrong, in English. */
  readonly detail: string;
  readonly line?: number | undefined;
  /** The student's functions that were running, innermost first. */
  readonly stack?: readonly StackFrame[] | undefined;
  /** The debug output up to that point. */
  readonly debug?: readonly string[];
}

export type HandlerResult = (
  | { readonly type: 'ok'; readonly state: RaftState; readonly effects: readonly Effect[] }
  | { readonly type: 'error'; readonly problem: HandlerProblem }
) & { readonly trace?: Trace };

/** A student's solution, as a pure function. Its results are validated and never change. */
export interface Program {
  /** Whether the solution has opted in to saving its state itself. */
  readonly manualDisk?: boolean | undefined;
  /** @param isTraced whether to record the lines that ran, which is slower */
  call(call: HandlerCall, isTraced: boolean): HandlerResult;
  /**
   * Returns the work of one more untraced call that runs into a limit, in ordinary calls. Absent
   * if every such call takes seconds.
   */
  runawayCost?(): number;
  /** Starts over with a fresh module instance or process. Without it, purity is not checked. */
  reload?(): void;
}

/** Why a solution cannot be loaded. */
export interface LoadError {
  readonly kind: 'syntax' | 'import' | 'missing-export' | 'exception' | 'limit' | 'command';
  readonly detail: string;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}
