/**
 * Writes a run as a scenario for an etcd cluster. Its last lines assert that the sketched state was
 * reached.
 */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import {
  loneTermBumps,
  type LeaderTermPlan,
  type ReplicationStep,
} from '#analysis/reachability/run.ts';
import type { RunStep, SketchScenario } from '#analysis/reachability/steps.ts';

/** Without the paper preset, a cluster first writes its own entries, up to term 2. */
const TERMS_BEFORE = 2;

/**
 * A value large enough to fill a message (etcd sends at most 1 MiB), so that a member can receive
 * the preceding entries without this one.
 */
const FILLING = "filling=$(head -c 1048576 /dev/zero | tr '\\0' x)";

/** The total of the pauses that keep the steps apart on the playground's timeline. */
const PAUSES_MILLIS = 2000;

const nameOf = (member: number): string => `etcd-${member + 1}`;
const listOf = (members: readonly number[]): string => members.map(nameOf).join(',');

class Writer {
  readonly #lines: string[] = [];
  readonly #steps: SketchScenario['steps'][number][] = [];
  readonly #drawing: StateSketch;
  readonly #run: readonly LeaderTermPlan[];
  /** Whether leaders start with an empty entry, as in etcd. */
  readonly #emptyEntry: boolean;
  readonly #isForPlayground: boolean;
  readonly #pauseMillis: number;
  readonly #offset: number;
  readonly #termsBefore: number;
  /** Entries, as `TERM INDEX`, that must not be sent together with their predecessor. */
  readonly #alone: ReadonlySet<string>;
  readonly #terms: number[];
  readonly #leading = new Set<number>();

  constructor(
    drawing: StateSketch,
    run: readonly LeaderTermPlan[],
    emptyEntry: boolean,
    isForPlayground: boolean,
  ) {
    this.#isForPlayground = isForPlayground;
    // A term has an election, its replication steps, and at most one append around each.
    const stepsMax = run.reduce((sum, { reaches }) => sum + 2 * reaches.length + 2, 1);
    this.#pauseMillis = Math.ceil(PAUSES_MILLIS / stepsMax);
    this.#drawing = drawing;
    this.#run = run;
    this.#emptyEntry = emptyEntry;
    // Each member adds a membership change and a publish entry. The first leader adds its empty
    // entry and the cluster version.
    this.#offset = isForPlayground ? 0 : 2 * drawing.length + (emptyEntry ? 2 : 0);
    this.#termsBefore = isForPlayground ? 0 : TERMS_BEFORE;
    this.#alone = new Set(
      run.flatMap(({ log, before, reaches }) =>
        reaches
          .filter(({ length }) => length < before)
          .map(({ length }) => `${log[length] ?? 0} ${length + 1}`),
      ),
    );
    this.#terms = drawing.map(() => this.#termsBefore);
  }

  get scenario(): SketchScenario {
    const bootstrap = { entries: this.#offset, terms: this.#termsBefore };
    return { lines: this.#lines, steps: this.#steps, bootstrap };
  }

  /** Records that the lines so far complete a step. */
  #complete(step: RunStep): void {
    const last = this.#steps.at(-1)?.step;
    if (this.#isForPlayground) this.#lines.push(`play run ${this.#pauseMillis}ms`);
    const lineCount = this.#lines.length;
    if (step.type === 'append' && last?.type === 'elect')
      this.#steps.splice(-1, 1, { step: { ...last, to: step.to }, lineCount });
    else this.#steps.push({ step, lineCount });
  }

  begin(): void {
    const flags = [
      this.#isForPlayground ? '--preset paper' : '--prevote=false --check-quorum=false',
      '--election-timeout 300s',
      // Large values would separate the entries too, but would not fit in a link.
      ...(this.#isForPlayground && this.#alone.size > 0 ? ['--max-append-entries 1'] : []),
      ...(this.#emptyEntry ? [] : ['--break no-empty-entry']),
    ];
    const names = this.#drawing.map(({ name }, member) => `${nameOf(member)} is ${name}`);
    this.#lines.push(
      `# ${names.join(', ')}.`,
      ...(this.#isForPlayground
        ? []
        : [
            `# The cluster bootstraps with ${this.#offset} entries, up to term ${this.#termsBefore}: entry 1 of term 1 is entry ${this.#offset + 1} of term ${this.#termsBefore + 1} here.`,
          ]),
      ...(this.#emptyEntry
        ? []
        : [
            "# Leaders skip etcd's empty entry, because one leader in the sketch has no entry from its term.",
          ]),
      `play new --nodes ${this.#drawing.length} --seed 1 ${flags.join(' ')}`,
      ...(this.#isForPlayground
        ? ['play run 100ms']
        : ['play timeout etcd-1', `play until "applied = ${this.#offset} on all" --within 30s`]),
      'play isolate all',
      ...(this.#alone.size === 0 || this.#isForPlayground ? [] : [FILLING]),
    );
    if (!this.#isForPlayground) this.#leading.add(0);
  }

  term({ term, leader, voters, before, log, reaches }: LeaderTermPlan): void {
    this.#lines.push('', `# Term ${term}: ${this.#drawing[leader]?.name ?? ''} leads.`);
    this.#elect(leader, voters, term + this.#termsBefore);
    let length = this.#emptyEntry ? before + 1 : before;
    this.#complete({
      type: 'elect',
      member: leader,
      term,
      voters: voters.filter((voter) => voter !== leader).toSorted((a, b) => a - b),
      from: before + 1,
      to: length,
    });
    for (const reach of reaches) {
      this.#write(leader, log, length, reach.length);
      length = Math.max(length, reach.length);
      if (reach.length === length) this.#reach(leader, reach, log);
      else
        for (const member of reach.members)
          this.#reachSlowly(leader, member, log.slice(0, reach.length));
      const followers = reach.members.toSorted((a, b) => a - b);
      if (followers.length > 0)
        this.#complete({ type: 'replicate', member: leader, followers, to: reach.length });
    }
    this.#write(leader, log, length, log.length);
  }

  /**
   * Connects only these members. Former leaders among them step down first, since they would
   * otherwise keep leading until they saw the new term.
   */
  #connect(leader: number, others: readonly number[]): void {
    const former = others.filter((member) => this.#leading.delete(member));
    if (former.length > 0) this.#lines.push(`play timeout ${listOf(former)} --step-down`);
    const alone = this.#drawing.flatMap((_, member) =>
      member === leader || others.includes(member) ? [] : [` / ${nameOf(member)}`],
    );
    this.#lines.push(`play partition ${listOf([leader, ...others])}${alone.join('')}`);
  }

  #elect(leader: number, voters: readonly number[], term: number): void {
    const name = nameOf(leader);
    if (this.#leading.delete(leader)) this.#lines.push(`play timeout ${name} --step-down`);
    for (let now = this.#terms[leader] ?? 0; now < term - 1; now++)
      this.#lines.push(`play timeout ${name}`);
    this.#connect(leader, voters);
    this.#lines.push(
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
      const value =
        !this.#isForPlayground && this.#alone.has(`${term} ${entry}`) ? '$filling' : term;
      const put = `at ${nameOf(leader)}: etcdctl put entry-${entry} ${value}`;
      // An isolated leader never responds. Each background command would add a client to the view.
      this.#lines.push(
        this.#isForPlayground ? `${put} --command-timeout=40ms` : `&t${term}e${entry} ${put}`,
      );
    }
    this.#lines.push(`play until "last = ${to + this.#offset} on ${nameOf(leader)}" --within 1s`);
    this.#complete({ type: 'append', member: leader, from: from + 1, to });
  }

  #reach(
    leader: number,
    { length, members, commits }: ReplicationStep,
    log: readonly number[],
  ): void {
    this.#connect(leader, members);
    const index = length + this.#offset;
    const conditions = members.map((member) => this.#ends(member, log.slice(0, length)));
    if (commits) conditions.push(`commit >= ${index} on ${nameOf(leader)}`);
    this.#lines.push(`play until "${conditions.join(' and ')}" --within 10s`, 'play isolate all');
    for (const member of members) this.#terms[member] = this.#terms[leader] ?? 0;
  }

  /**
   * Replicates only part of the log to a member. Limiting bandwidth separates the messages, so that
   * the link can be cut before the next one.
   */
  #reachSlowly(leader: number, member: number, log: readonly number[]): void {
    const bandwidth = this.#isForPlayground ? '5KB' : '100MB';
    this.#lines.push(`play link ${nameOf(leader)} > ${nameOf(member)} --bandwidth ${bandwidth}`);
    this.#reach(leader, { length: log.length, members: [member], commits: false }, log);
    if (!this.#isForPlayground) return;
    // A cut does not stop the entries that are in flight, so the member crashes and misses them.
    this.#lines.push(
      `play kill ${nameOf(member)}`,
      'play run 1s',
      `play restart ${nameOf(member)}`,
      `play link ${nameOf(leader)} > ${nameOf(member)} --bandwidth off`,
    );
  }

  /** Returns a condition on how a member's log ends. */
  #ends(member: number, log: readonly number[]): string {
    const last = `last = ${log.length + this.#offset} on ${nameOf(member)}`;
    return log.length === 0 ? last : `${last} and ${this.#entry(member, log, log.length)}`;
  }

  #entry(member: number, log: readonly number[], entry: number): string {
    return `entry ${entry + this.#offset} = ${(log[entry - 1] ?? 0) + this.#termsBefore} on ${nameOf(member)}`;
  }

  /** Makes members campaign unsuccessfully until they reach their sketched terms. */
  #raiseTerms(): void {
    for (const { member, term } of loneTermBumps(this.#drawing, this.#run)) {
      this.#lines.push(
        '',
        `# ${this.#drawing[member]?.name ?? ''} comes to term ${term}: its vote requests are lost.`,
      );
      if (this.#leading.delete(member))
        this.#lines.push(`play timeout ${nameOf(member)} --step-down`);
      for (let now = this.#terms[member] ?? 0; now < term + this.#termsBefore; now++)
        this.#lines.push(`play timeout ${nameOf(member)}`);
      this.#complete({ type: 'campaign', member, term });
    }
  }

  /**
   * Asserts the sketched state. Dead members are checked before they are killed, once everything is
   * on disk.
   */
  end(): void {
    this.#raiseTerms();
    const dead = this.#drawing.flatMap(({ isDead }, member) => (isDead ? [member] : []));
    this.#lines.push('', '# The sketched state.', ...(dead.length === 0 ? [] : ['play run 1s']));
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
      if (own !== undefined)
        conditions.push(`term = ${own + this.#termsBefore} on ${nameOf(member)}`);
      if (conditions.length > 0)
        this.#lines.push(`play until "${conditions.join(' and ')}" --within 1ms`);
    }
    if (dead.length > 0) this.#stop(dead);
    // No time passes after this, so the state holds until the user resumes the run.
    if (this.#isForPlayground) this.#lines.push('play heal');
  }

  #stop(dead: readonly number[]): void {
    this.#lines.push(
      `play kill ${listOf(dead)}`,
      `play until "${dead.map((member) => `dead ${nameOf(member)}`).join(' and ')}" --within 1ms`,
    );
    this.#complete({ type: 'stop', members: dead });
  }
}

/**
 * Returns a scenario that ends in the sketched state.
 * @param isForPlayground whether to use the paper preset, whose numbers match the sketch, and to
 * pause between the steps, use one client and heal the network
 */
export function scenarioOf(
  drawing: StateSketch,
  run: readonly LeaderTermPlan[],
  emptyEntry: boolean,
  isForPlayground = false,
): SketchScenario {
  const writer = new Writer(drawing, run, emptyEntry, isForPlayground);
  writer.begin();
  for (const led of run) writer.term(led);
  writer.end();
  return writer.scenario;
}
