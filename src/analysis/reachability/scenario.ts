/**
 * A run as the lines of a scenario file, which a cluster of etcd plays. Its last lines hold that it has come to what
 * was drawn.
 */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { comeAlone, type LedRun, type Reach } from '#analysis/reachability/run.ts';

/** A fresh cluster has written entries of its own, up to its term 2, when the drawn ones begin. */
const TERMS_BEFORE = 2;

/**
 * A value with which an entry fills a message alone (etcd sends 1 MiB at most), so that a member can have what stands
 * before it and nothing more.
 */
const FILLING = "filling=$(head -c 1048576 /dev/zero | tr '\\0' x)";

const nameOf = (member: number): string => `etcd-${member + 1}`;
const listOf = (members: readonly number[]): string => members.map(nameOf).join(',');

class Writer {
  readonly lines: string[] = [];
  readonly #drawing: StateSketch;
  readonly #run: readonly LedRun[];
  /** Leaders begin with an empty entry, as etcd's do. */
  readonly #emptyEntry: boolean;
  readonly #offset: number;
  /** Entries, as `TERM INDEX`, that must not travel with the one before them. */
  readonly #alone: ReadonlySet<string>;
  readonly #terms: number[];
  readonly #leading = new Set<number>();

  constructor(drawing: StateSketch, run: readonly LedRun[], emptyEntry: boolean) {
    this.#drawing = drawing;
    this.#run = run;
    this.#emptyEntry = emptyEntry;
    // A change of the membership and the name for each member; the first leader's empty entry and the version that
    // follows it.
    this.#offset = 2 * drawing.length + (emptyEntry ? 2 : 0);
    this.#alone = new Set(
      run.flatMap(({ log, before, reaches }) =>
        reaches
          .filter(({ length }) => length < before)
          .map(({ length }) => `${log[length] ?? 0} ${length + 1}`),
      ),
    );
    this.#terms = drawing.map(() => TERMS_BEFORE);
  }

  begin(): void {
    const flags = [
      '--prevote=false',
      '--check-quorum=false',
      '--election-timeout 300s',
      ...(this.#emptyEntry ? [] : ['--break no-empty-entry']),
    ];
    const names = this.#drawing.map(({ name }, member) => `${nameOf(member)} is ${name}`);
    this.lines.push(
      `# ${names.join(', ')}.`,
      `# The cluster's own beginning is ${this.#offset} entries, up to term ${TERMS_BEFORE}: entry 1 of term 1 is entry ${this.#offset + 1} of term ${TERMS_BEFORE + 1} here.`,
      ...(this.#emptyEntry
        ? []
        : [
            '# Leaders begin without the empty entry that those of etcd write: in what was drawn one has none of its own.',
          ]),
      `play new --nodes ${this.#drawing.length} --seed 1 ${flags.join(' ')}`,
      'play timeout etcd-1',
      `play until "applied = ${this.#offset} on all" --within 30s`,
      'play isolate all',
      ...(this.#alone.size === 0 ? [] : [FILLING]),
    );
    this.#leading.add(0);
  }

  term({ term, leader, voters, before, log, reaches }: LedRun): void {
    this.lines.push('', `# Term ${term}: ${this.#drawing[leader]?.name ?? ''} leads.`);
    this.#elect(leader, voters, term + TERMS_BEFORE);
    let length = this.#emptyEntry ? before + 1 : before;
    for (const reach of reaches) {
      this.#write(leader, log, length, reach.length);
      length = Math.max(length, reach.length);
      if (reach.length === length) this.#reach(leader, reach, log);
      else
        for (const member of reach.members)
          this.#reachSlowly(leader, member, log.slice(0, reach.length));
    }
    this.#write(leader, log, length, log.length);
  }

  /**
   * Lets these reach each other, and nobody else. Former leaders among them step down first: they would go on until
   * they heard of the new one.
   */
  #connect(leader: number, others: readonly number[]): void {
    const former = others.filter((member) => this.#leading.delete(member));
    if (former.length > 0) this.lines.push(`play timeout ${listOf(former)} --step-down`);
    const alone = this.#drawing.flatMap((_, member) =>
      member === leader || others.includes(member) ? [] : [` / ${nameOf(member)}`],
    );
    this.lines.push(`play partition ${listOf([leader, ...others])}${alone.join('')}`);
  }

  #elect(leader: number, voters: readonly number[], term: number): void {
    const name = nameOf(leader);
    if (this.#leading.delete(leader)) this.lines.push(`play timeout ${name} --step-down`);
    for (let now = this.#terms[leader] ?? 0; now < term - 1; now++)
      this.lines.push(`play timeout ${name}`);
    this.#connect(leader, voters);
    this.lines.push(
      `play timeout ${name}`,
      `play until "role = leader on ${name} and term = ${term} on ${name}" --within 1s`,
      'play isolate all',
    );
    this.#leading.add(leader);
    for (const member of [leader, ...voters]) this.#terms[member] = term;
  }

  #write(leader: number, log: readonly number[], from: number, to: number): void {
    if (to <= from) return;
    for (let entry = from + 1; entry <= to; entry++) {
      const term = log[entry - 1] ?? 0;
      const value = this.#alone.has(`${term} ${entry}`) ? '$filling' : term;
      this.lines.push(
        `&t${term}e${entry} at ${nameOf(leader)}: etcdctl put entry-${entry} ${value}`,
      );
    }
    this.lines.push(`play until "last = ${to + this.#offset} on ${nameOf(leader)}" --within 1s`);
  }

  #reach(leader: number, { length, members, commits }: Reach, log: readonly number[]): void {
    this.#connect(leader, members);
    const index = length + this.#offset;
    const conditions = members.map((member) => this.#ends(member, log.slice(0, length)));
    if (commits) conditions.push(`commit >= ${index} on ${nameOf(leader)}`);
    this.lines.push(`play until "${conditions.join(' and ')}" --within 10s`, 'play isolate all');
    for (const member of members) this.#terms[member] = this.#terms[leader] ?? 0;
  }

  /**
   * Gives a member a part of the log: it is cut off before the next message, which must not come together with the last
   * one.
   */
  #reachSlowly(leader: number, member: number, log: readonly number[]): void {
    this.lines.push(`play link ${nameOf(leader)} > ${nameOf(member)} --bandwidth 100MB`);
    this.#reach(leader, { length: log.length, members: [member], commits: false }, log);
  }

  /** The log ends so. */
  #ends(member: number, log: readonly number[]): string {
    const last = `last = ${log.length + this.#offset} on ${nameOf(member)}`;
    return log.length === 0 ? last : `${last} and ${this.#entry(member, log, log.length)}`;
  }

  #entry(member: number, log: readonly number[], entry: number): string {
    return `entry ${entry + this.#offset} = ${(log[entry - 1] ?? 0) + TERMS_BEFORE} on ${nameOf(member)}`;
  }

  /** Members ask for votes, in vain, until they have come to their own terms. */
  #raiseTerms(): void {
    for (const { member, term } of comeAlone(this.#drawing, this.#run)) {
      this.lines.push(
        '',
        `# ${this.#drawing[member]?.name ?? ''} comes to term ${term}: nobody hears it ask for votes.`,
      );
      if (this.#leading.delete(member))
        this.lines.push(`play timeout ${nameOf(member)} --step-down`);
      for (let now = this.#terms[member] ?? 0; now < term + TERMS_BEFORE; now++)
        this.lines.push(`play timeout ${nameOf(member)}`);
    }
  }

  /** What was drawn is there. The dead are looked at before they die, when their disks have all. */
  end(): void {
    this.#raiseTerms();
    const dead = this.#drawing.flatMap(({ isDead }, member) => (isDead ? [member] : []));
    this.lines.push('', '# What was drawn.', ...(dead.length === 0 ? [] : ['play run 1s']));
    for (const [member, { log, leads, term }] of this.#drawing.entries()) {
      const conditions =
        log === undefined
          ? []
          : [
              `last = ${log.length + this.#offset} on ${nameOf(member)}`,
              ...log.map((_, i) => this.#entry(member, log, i + 1)),
            ];
      if (leads !== undefined) conditions.push(`role = leader on ${nameOf(member)}`);
      const own = leads ?? term;
      if (own !== undefined) conditions.push(`term = ${own + TERMS_BEFORE} on ${nameOf(member)}`);
      if (conditions.length > 0)
        this.lines.push(`play until "${conditions.join(' and ')}" --within 1ms`);
    }
    if (dead.length === 0) return;
    this.lines.push(
      `play kill ${listOf(dead)}`,
      `play until "${dead.map((member) => `dead ${nameOf(member)}`).join(' and ')}" --within 1ms`,
    );
  }
}

/** The lines of a scenario that ends in what was drawn. */
export function scenarioOf(
  drawing: StateSketch,
  run: readonly LedRun[],
  emptyEntry: boolean,
): readonly string[] {
  const writer = new Writer(drawing, run, emptyEntry);
  writer.begin();
  for (const led of run) writer.term(led);
  writer.end();
  return writer.lines;
}
