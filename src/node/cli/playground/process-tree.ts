/**
 * Finds and ends the processes that a command started, on POSIX systems.
 *
 * Node can give a child its own process group only together with a new session, which takes the
 * terminal away from it. Instead, the command gets a unique environment variable. Its descendants
 * inherit it, so they can be found even after their parent has exited or they have left the process
 * group.
 */

import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';

const POLL_MILLIS = 50;

interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly isMarked: boolean;
}

function readProc(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1');
  } catch {
    return ''; // it has exited, or belongs to another user
  }
}

function statOf(pid: string): {
  readonly isAlive: boolean;
  readonly parent: number;
  readonly startedAt: number;
} {
  // The fields follow the program's name, which may contain spaces and parentheses. See proc(5).
  const fields = readProc(pid, 'stat').split(') ').at(-1)?.split(' ') ?? [];
  return {
    isAlive: fields.length > 1 && fields[0] !== 'Z',
    parent: Number(fields[1]),
    startedAt: Number(fields[19]),
  };
}

function listFromProc(marker: string): readonly ProcessEntry[] {
  const since = statOf('self').startedAt;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      const { isAlive, parent, startedAt } = statOf(pid);
      return isAlive && startedAt >= since
        ? { pid: Number(pid), parent, isMarked: readProc(pid, 'environ').includes(marker) }
        : [];
    });
}

function listFromPs(marker: string): readonly ProcessEntry[] {
  const withEnvironment = process.platform === 'darwin' ? '-E' : '-e';
  const columns = ['pid=', 'ppid=', 'stat=', 'command='].flatMap((column) => ['-o', column]);
  const { stdout, error } = spawnSync('ps', ['-axww', withEnvironment, ...columns], {
    encoding: 'latin1',
    maxBuffer: Infinity,
  });
  return (error === undefined ? stdout : '').split('\n').flatMap((line) => {
    const [, pid, parent] = /^ *(\d+) +(\d+) +[^Z ]/.exec(line) ?? [];
    return pid === undefined
      ? []
      : { pid: Number(pid), parent: Number(parent), isMarked: line.includes(marker) };
  });
}

function send(pids: Iterable<number>, signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch {
      // It has just exited, or belongs to another user.
    }
  }
}

/**
 * Returns a new name for the variable that marks a tree. Names differ, so that trees can be nested.
 */
export const newTreeMarker = (): string => `ETCD_PLAYGROUND_${randomUUID().replaceAll('-', '')}`;

/** Returns the running processes that are marked or already known, with their descendants. */
function findTree(marker: string, known: ReadonlySet<number>): ReadonlySet<number> {
  const all = process.platform === 'linux' ? listFromProc(marker) : listFromPs(marker);
  const tree = new Set(
    all.filter(({ pid, isMarked }) => isMarked || known.has(pid)).map(({ pid }) => pid),
  );
  for (const member of tree)
    for (const { pid, parent } of all) if (parent === member) tree.add(pid);
  return tree;
}

/**
 * Sends SIGTERM to a tree, and SIGKILL to the processes that outlive the grace period. Yields the
 * milliseconds to sleep, so that it can also run in an `exit` handler.
 * @param root the command itself, if it is still running
 */
export function* endTree(
  marker: string,
  root: number | undefined,
  graceMillis: number,
): Generator<number, void> {
  let tree = findTree(marker, new Set(root === undefined ? [] : [root]));
  send(tree, 'SIGTERM');
  const deadline = performance.now() + graceMillis;
  const killed = new Set<number>();
  // A process may fork just before it is killed, so look again until no new one appears.
  while ([...tree].some((pid) => !killed.has(pid))) {
    if (performance.now() >= deadline) {
      send(tree, 'SIGKILL');
      for (const pid of tree) killed.add(pid);
    }
    yield POLL_MILLIS;
    tree = findTree(marker, tree);
  }
}
