/**
 * Compares two branches of a run. Runs are deterministic, so the first difference is always a
 * command. Member state is compared at the earlier of the two heads.
 */

import { isRunning } from '#base/process-status.ts';
import { HeadlessRun, type MemberReader } from '#runtime/time-travel/replay/headless-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { isSameOperation } from '#runtime/time-travel/replay/same-operation.ts';
import { shortCommandLine } from '#runtime/feed/shown-command.ts';
import type { LogInspection } from '#etcd/server/contract/inspection.ts';
import { equalBytes, toHex, type Bytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import {
  DIFFERENCES_MAX,
  type BranchComparison,
  type ComparedCommand,
  type ComparedEntry,
  type ComparedMember,
  type ComparedValue,
  type BranchDifference,
  type MemberComparison,
} from '#protocol/branch-comparison.ts';
import { decodeText } from '#protocol/data/byte-text.ts';

export interface ComparedBranch {
  readonly id: number;
  readonly commands: readonly TimedCommand[];
  /** Virtual µs. */
  readonly head: number;
  readonly past: CheckpointCache;
}

/** Maximum number of keys compared per member. */
const KEYS_MAX = 10_000;

/** Compares two branches. Returns undefined if the request became stale. */
export async function compareBranches(
  environment: ReplayEnvironment,
  spec: RunSpec,
  [a, b]: readonly [ComparedBranch, ComparedBranch],
  isStale: () => boolean,
): Promise<BranchComparison | undefined> {
  const at = Math.min(a.head, b.head);
  const replay = ({ commands, past }: ComparedBranch): HeadlessRun =>
    new HeadlessRun(at, { environment, spec: { ...spec, commands }, past, isStale });
  const [left, right] = [replay(a), replay(b)];
  if (!(await left.playTo(at)) || !(await right.playTo(at)) || isStale()) return undefined;
  const divergence = firstDifference(a.commands, b.commands);
  return { a: a.id, b: b.id, divergence, at, members: compareMembers(left, right) };
}

function firstDifference(
  a: readonly TimedCommand[],
  b: readonly TimedCommand[],
): BranchComparison['divergence'] {
  const isSame = (i: number): boolean => equalBytes(encodePlain(a[i]), encodePlain(b[i]));
  let i = 0;
  while (i < a.length && i < b.length && isSame(i)) i++;
  if (i === a.length && i === b.length) return undefined;
  return { a: shownCommand(a[i]), b: shownCommand(b[i]) };
}

const shownCommand = (timed: TimedCommand | undefined): ComparedCommand | undefined =>
  timed && { at: timed.at, line: shortCommandLine(timed.command) };

function compareMembers(a: HeadlessRun, b: HeadlessRun): readonly MemberComparison[] {
  const longer = a.sim.core.slots.length >= b.sim.core.slots.length ? a : b;
  return longer.sim.core.slots.map(({ actor, name }) => {
    const [readA, readB] = [a.readerOf(actor), b.readerOf(actor)];
    const isComparable = readA.data !== 'unreadable' && readB.data !== 'unreadable';
    const entries = isComparable ? entryDifferences(readA, readB) : [];
    const keys = isComparable ? differences(keysOf(readA), keysOf(readB)) : [];
    return {
      member: name,
      a: stateOf(a, actor, readA),
      b: stateOf(b, actor, readB),
      entries: entries.slice(0, DIFFERENCES_MAX),
      keys: keys.slice(0, DIFFERENCES_MAX),
      entriesCount: entries.length,
      keysCount: keys.length,
    };
  });
}

const NO_PROGRESS = { term: 0, commit: 0, applied: 0, lastIndex: 0, revision: 0 };

function stateOf(
  run: HeadlessRun,
  actor: number,
  reader: MemberReader,
): ComparedMember | undefined {
  const slot = run.sim.core.slots[actor - 1];
  if (slot?.status === undefined) return undefined;
  const { data } = reader;
  // A stopped member's status is that of its last process, even after a wipe or a lost write.
  const { term, commit, applied, revision, ...status } =
    data === 'empty' ? NO_PROGRESS : slot.status;
  const { lastIndex } = boundsOf(reader) ?? status;
  const alive = isRunning(slot);
  const role = slot.status.learner ? 'learner' : slot.status.role;
  return {
    alive: slot.life === 'frozen' ? 'frozen' : alive,
    role: alive ? role : undefined,
    data,
    term,
    commit: Math.min(commit, lastIndex),
    applied: Math.min(applied, lastIndex),
    lastIndex,
    revision,
  };
}

/** Ordered values by name. Empty for a member without data. */
type ValuesByName = ReadonlyMap<string, ComparedValue>;

/** Skips the entries that a snapshot has replaced in either log, because they are not missing. */
function entryDifferences(
  a: MemberReader,
  b: MemberReader,
): readonly BranchDifference<ComparedEntry>[] {
  const from = Math.max(...[a, b].map((reader) => boundsOf(reader)?.firstIndex ?? 0));
  const range = { from, to: Number.MAX_SAFE_INTEGER };
  const [left, right] = [a, b].map(({ read }) => ({
    entries: read({ type: 'entries', ...range }) ?? [],
    cells: read({ type: 'log', ...range })?.cells.map(({ term, kind, label }) => ({
      term,
      kind,
      label,
    })),
  }));
  const length = Math.max(left?.entries.length ?? 0, right?.entries.length ?? 0);
  return Array.from({ length }).flatMap((_, at) => {
    const [x, y] = [left?.entries[at], right?.entries[at]];
    if (x !== undefined && x.term === y?.term && isSameOperation(x, y)) return [];
    return { name: `${from + at}`, a: left?.cells?.[at], b: right?.cells?.[at] };
  });
}

const boundsOf = ({ read }: MemberReader): LogInspection | undefined =>
  read({ type: 'log', from: 0, to: 0 });

function keysOf({ read }: MemberReader): ValuesByName {
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), revision: 0, limit: KEYS_MAX };
  const answer = read({ type: 'keys', ...all });
  return new Map(
    answer?.keys.map(({ key, value, modRevision, version, lease }) => [
      textOf(key),
      {
        value: textOf(value),
        modRevision,
        version,
        lease: lease === 0n ? undefined : BigInt.asUintN(64, lease).toString(16),
      },
    ]),
  );
}

/** Formats bytes as text, or as hex if they are not valid UTF-8. */
const textOf = (bytes: Bytes): string => decodeText(bytes) ?? toHex(bytes);

function differences(a: ValuesByName, b: ValuesByName): readonly BranchDifference<ComparedValue>[] {
  const names = [...new Set([...a.keys(), ...b.keys()])];
  const isNumbers = names.every((name) => /^\d+$/.test(name));
  names.sort((x, y) => (isNumbers ? Number(x) - Number(y) : x < y ? -1 : x > y ? 1 : 0));
  return names.flatMap((name) =>
    JSON.stringify(a.get(name)) === JSON.stringify(b.get(name))
      ? []
      : [{ name, a: a.get(name), b: b.get(name) }],
  );
}
