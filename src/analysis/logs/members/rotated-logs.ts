/** Finds the files that are consecutive parts of one log. */

import { JUMP_BACK, type LogStream } from '#analysis/logs/occurrences/log-streams.ts';
import { elementAt } from '#base/assert.ts';

interface RotatedLog {
  /** The path without the marks of rotation. */
  readonly name: string;
  readonly parts: readonly LogStream[];
}

/** A number anywhere else, as in `etcd-1.log`, usually identifies a member. */
const NUMBERED = /(?<=\.log|\.txt|\.out|syslog|messages)\.\d{1,3}$/;
/** The dates of logrotate, the kubelet and `--enable-log-rotation`, and names given by hand. */
const DATED =
  /[-_.](?:20\d\d-?[01]\d-?[0-3]\d(?:[-T_]?\d[\d.-]{1,12})?|previous|current)(?=(?:\.log|\.txt)?$)/;
/** The kubelet writes each run to `NAMESPACE_POD_UID/CONTAINER/RESTARTS.log`. */
const CONTAINER_RUN = /(_([a-z\d.-]{1,253})_[\da-f-]{1,36}[/\\][\w-]{1,63}[/\\])\d+\.log$/;

const unrotated = (path: string): string =>
  path
    .replace(/\.gz$/, '')
    .replace(NUMBERED, '')
    .replace(DATED, '')
    .replace(CONTAINER_RUN, '$1$2.log');

/** The logs of several members may be numbered in the same way. */
function mayHaveOneWriter(parts: readonly LogStream[]): boolean {
  const clues = parts.flatMap((part) => part.clues);
  const agreeOn = (key: 'writerId' | 'writerName'): boolean =>
    new Set(clues.flatMap(({ origin }) => origin[key] ?? [])).size <= 1;
  const periods = parts.flatMap(({ period }) => period ?? []).toSorted((a, b) => a.from - b.from);
  const overlap = periods.some(
    ({ to }, at) => to - JUMP_BACK > (periods[at + 1]?.from ?? Infinity),
  );
  return !overlap && agreeOn('writerId') && agreeOn('writerName');
}

/** Maps each part to its log. Lines with a source, such as a host, are matched by that instead. */
export function findRotatedLogs(
  streams: readonly LogStream[],
  files: readonly { readonly name: string }[],
): Map<LogStream, RotatedLog> {
  const pathOf = ({ file }: LogStream): string => elementAt(files, file).name;
  const byName = new Map<string, LogStream[]>();
  for (const stream of streams) {
    if (stream.source !== '' || !stream.mayBeMember) continue;
    const name = unrotated(pathOf(stream));
    byName.set(name, [...(byName.get(name) ?? []), stream]);
  }
  const logs = new Map<LogStream, RotatedLog>();
  for (const [name, parts] of byName) {
    // The page knows no folders, so files with equal names come from different ones.
    const isOneFolder = new Set(parts.map(pathOf)).size === parts.length;
    if (parts.length > 1 && isOneFolder && mayHaveOneWriter(parts))
      for (const part of parts) logs.set(part, { name, parts });
  }
  return logs;
}
