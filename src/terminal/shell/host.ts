/**
 * The interface between a shell and its host, which is either the terminal or a simulated program.
 */

import type { Compatibility } from '#base/compatibility-level.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import type { FileResponse, PlainFileRequest } from '#terminal/file-request.ts';
import type { ServerStart } from '#terminal/etcd-flags/start.ts';
import type { Streams } from '#terminal/shell/streams.ts';
import type { Task, TaskGroup } from '#terminal/shell/task.ts';
import type { Word } from '#terminal/text/lexer.ts';

/** A program that the shell does not implement. */
export interface ExternalCommand {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly streams: Streams;
  /** The member named by an `at NODE:` prefix. */
  readonly node: string | undefined;
}

/** A parsed `etcd` command line. */
export interface ServerCommand {
  readonly start: ServerStart;
  /** The arguments after `etcd`, for its log. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly streams: Streams;
  /** The name given to an enclosing `docker run`. */
  readonly container: string | undefined;
}

export type ServiceAction = 'start' | 'stop' | 'restart' | 'reboot' | 'logs';

/** Shows the notes that depend on the members' state. */
export interface ServerAdvisor {
  /** Explains how to do the job of a service or container command. No names means all members. */
  readonly service: (command: string, action: ServiceAction, names: readonly string[]) => void;
  /** Explains how to start on restored data, and returns whether any is waiting. */
  readonly restored: () => boolean;
  /** Reports a failed start whose log the user cannot see. */
  readonly failed: (command: ServerCommand, reason: string) => void;
  /** Returns whether a command can run in a container, and explains if it cannot. */
  readonly enter: (container: string, isShell: boolean) => boolean;
  /** Redirects a program's local addresses to the container's member. */
  readonly inContainer: (container: string, command: ExternalCommand) => ExternalCommand;
  /** Explains a file that cannot be written, because its directory is missing. */
  readonly cannotCreate: (path: string) => void;
  /** Looks at a finished command for restores and for paths that only real machines have. */
  readonly after: (argv: readonly string[], cwd: string, code: number) => void;
}

/** The process of a running member. */
export interface MemberProcess {
  readonly pid: string;
  readonly name: string;
  readonly command: string;
}

/** The position of a command in the text that it was read from. */
export interface SourcePosition {
  readonly source: string;
  readonly pos: number;
}

export interface ShellHost<W> {
  /** Virtual time in microseconds, and Unix time in milliseconds at virtual time 0. */
  readonly now: () => number;
  readonly epochMillis: () => number;
  /** The etcd release that the programs model. */
  readonly profile: () => string;
  readonly compatibility: () => Compatibility;
  /** Terminal width, or 0 if there is no terminal. */
  readonly columns: number;
  /** Programs that {@link ShellHost.run} can start. */
  readonly programs: readonly string[];
  /** Runs a program to completion and returns its exit code. */
  readonly run: (command: ExternalCommand, group: TaskGroup) => Task<number, W>;
  /** Called for a command that the shell lacks, before it is started or reported as not found. */
  readonly onExternal?:
    | ((command: Pick<ExternalCommand, 'argv' | 'env'>, at: SourcePosition) => void)
    | undefined;
  /** Paths are absolute. */
  readonly file: (request: PlainFileRequest) => Task<FileResponse, W>;
  /** Sleeps for a duration of virtual time. */
  readonly sleep: (micros: number) => Task<void, W>;
  /** Runs a `play` command, given the words after `play`. Undefined inside a simulated program. */
  readonly play: ((words: readonly Word[], streams: Streams) => Task<number, W>) | undefined;
  /** Shows a note. Undefined if no user is watching, as in scenarios and simulated programs. */
  readonly note?: ((note: TerminalNote) => void) | undefined;
  /** Undefined if no user is watching. */
  readonly advisor?: ServerAdvisor | undefined;
  /** Undefined inside a simulated program. */
  readonly members?: () => readonly MemberProcess[];
  /** Set inside a simulated program, whose output is part of the trace. */
  readonly isTraced?: true;
  /**
   * Runs a member until it exits and returns its exit code. Undefined inside a simulated program.
   */
  readonly serve: ((command: ServerCommand, group: TaskGroup) => Task<number, W>) | undefined;
}
