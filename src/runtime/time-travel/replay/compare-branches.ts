/**
 * Compares two branches of a run. Both are replayed from their last common checkpoint, and their
 * traces are compared event by event. Member state is compared at the earlier of the two heads.
 */

import { isRunning } from '#base/process-status.ts';
import { HeadlessRun, type MemberReader } from '#runtime/time-travel/replay/headless-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { traceLine } from '#runtime/time-travel/replay/trace-text.ts';
import type { LogInspection } from '#etcd/server/contract/inspection.ts';
import { equalBytes, fromUtf8, toHex, type Bytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import { forEachRecord } from '#etcd/trace/event.ts';
import {
  DIFFERENCES_MAX,
  type BranchComparison,
  type ComparedMember,
  type BranchDifference,
  type MemberComparison,
} from '#protocol/branch-comparison.ts';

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
  const parts = firstDivergingTime(a.commands, b.commands);
  const common = Math.min(at, parts - 1);
  const start = Math.max(
    -1,
    ...a.past.times.filter((time) => time <= common && b.past.times.includes(time)),
  );
  const [left, right] = [a, b].map(
    (branch) => new Side(start, branch, { environment, spec, isStale }),
  );
  if (left === undefined || right === undefined) return undefined;
  let divergence = await firstDifference(left, right, at, environment);
  if (isStale() || !(await left.run.playTo(at)) || !(await right.run.playTo(at))) return undefined;
  if (divergence === undefined) divergence = rest(left, right);
  return { a: a.id, b: b.id, divergence, at, members: compareMembers(left.run, right.run) };
}

/** Returns the time of the first command that differs, in virtual µs. */
function firstDivergingTime(a: readonly TimedCommand[], b: readonly TimedCommand[]): number {
  const isSame = (i: number): boolean => equalBytes(encodePlain(a[i]), encodePlain(b[i]));
  let i = 0;
  while (i < a.length && i < b.length && isSame(i)) i++;
  return Math.min(a[i]?.at ?? Infinity, b[i]?.at ?? Infinity);
}

/** A branch being replayed, with the trace records not yet compared. */
class Side {
  readonly run: HeadlessRun;
  #records: Bytes[] = [];
  #next = 0;

  constructor(
    start: number,
    branch: ComparedBranch,
    how: { environment: ReplayEnvironment; spec: RunSpec; isStale: () => boolean },
  ) {
    const { environment, spec, isStale } = how;
    this.run = new HeadlessRun(start, {
      environment,
      spec: { ...spec, commands: branch.commands },
      past: branch.past,
      isStale,
      onTrace: (block) => forEachRecord(block, (record) => void this.#records.push(record)),
    });
  }

  /** Returns the next record, running up to `limit` if necessary, or undefined if there is none. */
  peek(limit: number): Bytes | undefined {
    while (this.#next >= this.#records.length) {
      this.#records = [];
      this.#next = 0;
      const at = this.run.nextAt;
      if (at === undefined || at > limit) return undefined;
      this.run.runNextStep();
    }
    return this.#records[this.#next];
  }

  take(): void {
    this.#next++;
  }

  line(record: Bytes | undefined): ReturnType<typeof traceLine> | undefined {
    const { core } = this.run.sim;
    const nameOf = (actor: number): string =>
      core.slots[actor - 1]?.name ?? core.clients.get(actor)?.name ?? `${actor}`;
    return record === undefined ? undefined : traceLine(record, nameOf);
  }
}

type Divergence = BranchComparison['divergence'];

/** Number of records compared before yielding. */
const RECORDS_A_TURN = 5000;

async function firstDifference(
  left: Side,
  right: Side,
  limit: number,
  environment: ReplayEnvironment,
): Promise<Divergence> {
  for (let n = 1; ; n++) {
    const [a, b] = [left.peek(limit), right.peek(limit)];
    if (a === undefined && b === undefined) return undefined;
    if (a === undefined || b === undefined || !equalBytes(a, b))
      return { a: left.line(a), b: right.line(b) };
    left.take();
    right.take();
    if (n % RECORDS_A_TURN === 0)
      await new Promise<void>((resolve) => environment.after(0, resolve));
  }
}

/** Compares the remaining records after both sides reached the limit with equal traces. */
const rest = (left: Side, right: Side): Divergence => {
  const [a, b] = [left.peek(-1), right.peek(-1)];
  return a === undefined && b === undefined ? undefined : { a: left.line(a), b: right.line(b) };
};

function compareMembers(a: HeadlessRun, b: HeadlessRun): readonly MemberComparison[] {
  const longer = a.sim.core.slots.length >= b.sim.core.slots.length ? a : b;
  return longer.sim.core.slots.map(({ actor, name }) => {
    const [readA, readB] = [a.readerOf(actor), b.readerOf(actor)];
    const entries = entryDifferences(readA, readB);
    const keys = differences(keysOf(readA), keysOf(readB));
    return {
      member: name,
      a: stateOf(a, actor),
      b: stateOf(b, actor),
      entries: entries.slice(0, DIFFERENCES_MAX),
      keys: keys.slice(0, DIFFERENCES_MAX),
      entriesCount: entries.length,
      keysCount: keys.length,
    };
  });
}

function stateOf(run: HeadlessRun, actor: number): ComparedMember | undefined {
  const slot = run.sim.core.slots[actor - 1];
  if (slot?.status === undefined) return undefined;
  const { role, learner, term, commit, applied, lastIndex, revision } = slot.status;
  return {
    alive: isRunning(slot),
    role: learner ? 'learner' : role,
    term,
    commit,
    applied,
    lastIndex,
    revision,
  };
}

/** Ordered values by name. Empty for a member without usable data. */
type ValuesByName = ReadonlyMap<string, string>;

/** Skips the entries that a snapshot has replaced in either log, because they are not missing. */
function entryDifferences(a: MemberReader, b: MemberReader): readonly BranchDifference[] {
  const logs = [a, b].map((read) => read({ type: 'log', from: 0, to: Number.MAX_SAFE_INTEGER }));
  const first = Math.max(...logs.map((log) => log?.firstIndex ?? 0));
  return differences(entriesOf(logs[0]), entriesOf(logs[1])).filter(
    ({ name }) => Number(name) >= first,
  );
}

function entriesOf(answer: LogInspection | undefined): ValuesByName {
  return new Map(
    answer?.cells.map((cell) => [`${cell.index}`, `term ${cell.term}: ${entryText(cell)}`]),
  );
}

const entryText = ({
  kind,
  label,
}: Pick<LogInspection['cells'][number], 'kind' | 'label'>): string => (label === '' ? kind : label);

function keysOf(read: MemberReader): ValuesByName {
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), revision: 0, limit: KEYS_MAX };
  const answer = read({ type: 'keys', ...all });
  return new Map(
    answer?.keys.map(({ key, value, modRevision, version, lease }) => {
      const leased = lease === 0n ? '' : `, lease ${BigInt.asUintN(64, lease).toString(16)}`;
      return [
        textOf(key),
        `${JSON.stringify(textOf(value))} (mod revision ${modRevision}, version ${version}${leased})`,
      ];
    }),
  );
}

/** Formats bytes as text, or as hex if they are not valid UTF-8. */
function textOf(bytes: Bytes): string {
  const text = fromUtf8(bytes);
  return text.includes('\ufffd') ? toHex(bytes) : text;
}

function differences(a: ValuesByName, b: ValuesByName): readonly BranchDifference[] {
  const names = [...new Set([...a.keys(), ...b.keys()])];
  const isNumbers = names.every((name) => /^\d+$/.test(name));
  names.sort((x, y) => (isNumbers ? Number(x) - Number(y) : x < y ? -1 : x > y ? 1 : 0));
  return names.flatMap((name) =>
    a.get(name) === b.get(name) ? [] : [{ name, a: a.get(name), b: b.get(name) }],
  );
}
