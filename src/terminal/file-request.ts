/**
 * The file API for programs: requests, results and error messages. Paths are absolute or relative
 * to the process's `PWD`.
 */

import type { RestoreResponse, RestoreRequest } from '#terminal/restore-request.ts';
import type { Bytes } from '#base/bytes.ts';

/**
 * The initial working directory of terminals and scenarios, and the location of member data
 * directories.
 */
export const HOME = '/home/you';

/** A basic file system operation. */
export type PlainFileRequest =
  | { readonly type: 'read'; readonly path: string }
  /** Creates the file if needed, but not its directory. `append` keeps existing content. */
  | {
      readonly type: 'write';
      readonly path: string;
      readonly data: Bytes;
      readonly append: boolean;
    }
  /**
   * Removes a file or an empty directory. With `recursive`, removes a directory and its contents.
   */
  | { readonly type: 'remove'; readonly path: string; readonly recursive: boolean }
  /** With `parents`, creates missing parents and accepts an existing directory. */
  | { readonly type: 'mkdir'; readonly path: string; readonly parents: boolean }
  | { readonly type: 'rename'; readonly path: string; readonly to: string }
  /** Lists a directory's entries, or the file itself. */
  | { readonly type: 'list'; readonly path: string };

/** Reads the status of a backend snapshot, which only the engine can parse. */
export interface SnapshotStatusRequest {
  readonly type: 'snapshot-status';
  readonly path: string;
  /** The revision up to which keys are hashed, or 0 for all. */
  readonly at?: number;
}

/** Reads or sets a data directory's storage version, such as `3.6.0`. */
export interface StorageRequest {
  readonly type: 'storage-version';
  readonly path: string;
  readonly set?: string;
}

/** Any file request, including those that restore or inspect snapshots and data directories. */
export type FileRequest =
  | PlainFileRequest
  | SnapshotStatusRequest
  | StorageRequest
  | RestoreRequest;

export type FileErrorCode =
  | 'ENOENT'
  | 'EISDIR'
  | 'ENOTDIR'
  | 'EEXIST'
  | 'ENOTEMPTY'
  | 'ENOSPC'
  | 'EROFS'
  | 'ENAMETOOLONG'
  | 'EINVAL';

/** A directory entry. `bytes` is 0 for a directory. */
export interface FolderEntry {
  readonly name: string;
  readonly folder: boolean;
  readonly bytes: number;
  /** Modification time in virtual µs. Undefined if unchanged since the run started. */
  readonly changedAt?: number | undefined;
}

export interface FileFailure {
  readonly type: 'error';
  readonly code: FileErrorCode;
  /** The OS error message in lowercase, as Go prints it, such as `no such file or directory`. */
  readonly message: string;
}

/** The status of a snapshot. */
export interface SnapshotStatusResult {
  readonly type: 'snapshot';
  /** CRC-32C of its entire contents. */
  readonly hash: number;
  readonly revision: number;
  /** Number of key-value pairs in all buckets. */
  readonly keys: number;
  readonly bytes: number;
  /** The storage version, such as `3.6.0`. Empty up to 3.5. */
  readonly version?: string;
  /** The HashKV result (3.6 and later), or an error message. */
  readonly keysHash?:
    | { readonly hash: number; readonly revision: number; readonly compactRevision: number }
    | string;
}

export type FileResponse =
  | { readonly type: 'data'; readonly data: Bytes }
  /** Entries sorted by name. `folder` is set if the path itself is a directory. */
  | { readonly type: 'names'; readonly folder: boolean; readonly entries: readonly FolderEntry[] }
  | { readonly type: 'done' }
  | RestoreResponse
  | SnapshotStatusResult
  /** `logVersion` is the oldest release that can read the log after the last snapshot. */
  | { readonly type: 'storage'; readonly version: string; readonly logVersion: string }
  | FileFailure;

const TEXTS: Readonly<Record<FileErrorCode, string>> = {
  ENOENT: 'no such file or directory',
  EISDIR: 'is a directory',
  ENOTDIR: 'not a directory',
  EEXIST: 'file exists',
  ENOTEMPTY: 'directory not empty',
  ENOSPC: 'no space left on device',
  EROFS: 'read-only file system',
  ENAMETOOLONG: 'file name too long',
  EINVAL: 'invalid argument',
};

export const fileFailure = (code: FileErrorCode): FileFailure => ({
  type: 'error',
  code,
  message: TEXTS[code],
});

/**
 * Resolves a path to an absolute one without `.`, `..` or repeated slashes. `~` is {@link HOME}.
 */
export function resolvePath(path: string, cwd: string = HOME): string {
  const full =
    path === '~' || path.startsWith('~/')
      ? HOME + path.slice(1)
      : path.startsWith('/')
        ? path
        : `${cwd}/${path}`;
  const parts: string[] = [];
  for (const part of full.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
