/**
 * Converts an incident to a scenario with the same faults in the same order, and the same leaders
 * in the same terms. Simulated elections are random too, so the real winner campaigns first. Each
 * leader is asserted with an expectation, so a run that diverges fails.
 *
 * Timers rarely reproduce split votes or the terms of an isolated member. The last seeds are
 * therefore steered: no timer expires, and a command starts each term.
 */

import type { Incident, IncidentEvent, LeaderChange } from '#analysis/incident/incident.ts';

/** Idle periods are shortened to at most this many milliseconds. */
const IDLE_MAX = 10_000;
/** etcd rejects membership changes until its members have been connected for five seconds. */
const SETTLED = 6000;
/** Milliseconds that a new process needs to reach its peers. */
const STARTING = 300;
const MEMBERS_MAX = 9;

/** Number of seeds to try with normal timers. With some seeds, a different member wins. */
const TIMED_SEEDS = 12;
export const SEEDS = TIMED_SEEDS + 8;
/**
 * The longest election timeout that etcd allows, with options that make every member grant vote
 * requests.
 */
const STEERED = ['--election-timeout 50s', '--prevote=false', '--check-quorum=false'];

/**
 * Why no scenario could be written. `otherwise` means that the simulated cluster elected different
 * leaders, and `failure` is the last seed's error.
 */
export type NoScenarioReason =
  | { readonly type: 'no-leader' }
  | { readonly type: 'too-many-members'; readonly max: number }
  | { readonly type: 'otherwise'; readonly seeds: number; readonly failure: string };

export type WrittenScenario =
  | { readonly type: 'ok'; readonly text: string }
  | { readonly type: 'error'; readonly reason: NoScenarioReason };

/** Localized text for the scenario's comments. */
export interface ScenarioNotes {
  readonly head: string;
  readonly steered: string;
  readonly renamed: (number: string, name: string) => string;
  readonly terms: (offset: number) => string;
  readonly alarm: (member: string, alarm: string, state: IncidentEvent['state']) => string;
}

const PEER_PORT = 2380;

/**
 * Maps real member names to the simulator's numbered names. The scenario lists the mapping in
 * comments.
 */
function numbered({ initial, events }: Incident): ReadonlyMap<string, string> {
  const added = events.filter(({ what }) => what === 'member-add').map(({ member }) => member);
  return new Map(
    [...new Set([...initial, ...added])].map((name, index) => [
      name,
      index === 0 && initial.length === 1 ? 'default' : `etcd-${index + 1}`,
    ]),
  );
}

/**
 * Returns whether no reproduced fault removes the leader, so leadership must be transferred
 * explicitly.
 */
function isMoved(succession: LeaderChange | undefined): boolean {
  const cause = succession?.cause;
  return (
    cause?.type === 'silent' ||
    cause?.type === 'handed-over' ||
    (cause?.type === 'stopped' && cause.isHandedOver)
  );
}

class Writer {
  private readonly incident: Incident;
  private readonly offset: number;
  private readonly notes: ScenarioNotes;
  private readonly isSteered: boolean;
  readonly lines: string[] = [];
  private readonly names: ReadonlyMap<string, string>;
  private readonly down = new Set<string>();
  private readonly removed = new Set<string>();
  private readonly added = new Set<string>();
  private readonly present: Set<string>;
  /** The partitioned sides, and the end time of each slow disk. */
  private sides: readonly (readonly string[])[] = [];
  private readonly slow = new Map<string, number>();
  private last: number;
  private passed = 0;
  /** Scenario times of the last contact with a leader and of the last process start. */
  private heard = 0;
  private begun = -Infinity;
  private leader: string | undefined;
  /** The current leader's term, as numbered in the logs. */
  private term: number;

  constructor(incident: Incident, offset: number, notes: ScenarioNotes, isSteered: boolean) {
    this.incident = incident;
    this.offset = offset;
    this.notes = notes;
    this.isSteered = isSteered;
    this.term = offset + 1;
    this.present = new Set(incident.initial);
    this.names = numbered(incident);
    this.last = incident.events.find(({ what }) => what === 'leader')?.at ?? incident.from;
  }

  private name(member: string): string {
    return this.names.get(member) ?? member;
  }

  private run(millis: number): void {
    if (millis < 1) return;
    this.passed += millis;
    this.lines.push(`play run ${Math.round(millis)}ms`);
  }

  /** Advances the scenario to the given incident time. */
  private until(at: number): void {
    for (const [member, over] of this.slow)
      if (over <= at) {
        this.slow.delete(member);
        this.until(over);
        this.lines.push(`play disk ${this.name(member)} --latency 1ms..3ms`, 'play traffic stop');
      }
    this.run(Math.min(IDLE_MAX, at - this.last));
    this.last = Math.max(this.last, at);
  }

  private idOf(member: string): string {
    // Match by port, because a member that never started has no name.
    return `$(etcdctl --endpoints=127.0.0.1:${this.portOf(this.leader ?? member) - 1} member list | grep ':${this.portOf(member)},' | cut -d, -f1)`;
  }

  /** Returns the peer port. The client port is one less. */
  private portOf(member: string): number {
    return PEER_PORT + 100 * [...this.names.keys()].indexOf(member);
  }

  private settle(): void {
    this.run(Math.max(0, this.begun, this.heard) + SETTLED - this.passed);
  }

  private expectLeader({ member, term = 0 }: IncidentEvent): void {
    const name = this.name(member);
    this.lines.push(
      `play until "leader = ${name} and term = ${term - this.offset} on ${name}" --within 30s`,
      'expect-exit 0',
    );
    this.leader = member;
    this.term = term;
  }

  /** Makes the winner campaign once for each term since the previous leader's. */
  private steer({ member, term = 0 }: IncidentEvent): void {
    const name = this.name(member);
    if (this.leader !== undefined) this.run(this.incident.electionTimeout);
    if (member === this.leader) this.lines.push(`play timeout ${name} --step-down`);
    this.lines.push(
      term === this.term + 1
        ? `play timeout ${name}`
        : `for i in $(seq ${term - this.term}); do play timeout ${name}; done`,
    );
  }

  /**
   * Writes the commands that elect a leader.
   * @param succession the cause, or undefined for the first leader
   */
  private lead(event: IncidentEvent, succession: LeaderChange | undefined): void {
    const name = this.name(event.member);
    const cause = succession?.cause;
    if (this.isSteered) this.steer(event);
    else if (isMoved(succession))
      this.lines.push(`at leader: etcdctl move-leader ${this.idOf(event.member)}`);
    else {
      // Members do not vote within an election timeout of contact with a leader, or before they are
      // up.
      if (cause !== undefined && cause.type !== 'first')
        this.run(
          Math.max(this.heard + this.incident.electionTimeout, this.begun + STARTING) - this.passed,
        );
      this.lines.push(`play timeout ${name}`);
    }
    this.expectLeader(event);
  }

  /**
   * Updates the contact and start times. An event that removes the leader marks the others' last
   * contact with it.
   */
  private strike({ what, member }: IncidentEvent): void {
    if (member === this.leader || what === 'heal') this.heard = this.passed;
    if (what === 'start') this.begun = this.passed;
  }

  take(event: IncidentEvent): void {
    this.play(event);
    this.strike(event);
  }

  private play(event: IncidentEvent): void {
    const { what, member, at } = event;
    const name = this.name(member);
    const succession = this.incident.successions.find((one) => one.term === event.term);
    switch (what) {
      case 'leader':
        // No preceding fault has advanced the time.
        if (isMoved(succession)) this.until(at);
        if ((event.term ?? 0) > this.term) this.lead(event, succession);
        this.last = Math.max(this.last, at);
        return;
      case 'kill':
      case 'stop':
        if (this.removed.has(member) || this.down.has(member)) return;
        this.until(at);
        this.handOver(event);
        this.down.add(member);
        this.lines.push(`play kill ${name}`);
        return;
      case 'start':
        this.start(event);
        return;
      case 'cut':
      case 'silent':
      case 'heal':
        this.connect(event);
        return;
      case 'freeze':
      case 'thaw':
        this.until(at);
        this.lines.push(`play ${what} ${name}`);
        return;
      case 'disk-slow':
        this.until(at);
        this.slowDown(event);
        return;
      case 'alarm':
        this.lines.push(`# ${this.notes.alarm(name, event.alarm ?? '', event.state)}`);
        return;
      case 'member-add':
      case 'member-remove':
      case 'member-promote':
        this.until(at);
        this.settle();
        this.change(event);
    }
  }

  private start({ member, at, isForced }: IncidentEvent): void {
    const name = this.name(member);
    if (this.down.delete(member)) {
      this.until(at);
      this.lines.push(
        isForced === true ? `play start ${name} --force-new-cluster` : `play restart ${name}`,
      );
      if (isForced === true)
        for (const other of this.present) if (other !== member) this.removed.add(other);
    } else if (this.added.delete(member)) {
      this.until(at);
      this.present.add(member);
      this.lines.push(`play start ${name}`);
    }
  }

  /** Transfers leadership before a graceful stop, as etcd does. */
  private handOver({ member, at }: IncidentEvent): void {
    const next = this.incident.successions.find(
      ({ term, cause }) => term === this.term + 1 && cause.type === 'stopped' && cause.isHandedOver,
    );
    const event = this.incident.events.find(
      ({ what, term }) => what === 'leader' && term === next?.term,
    );
    if (event === undefined || event.at < at || this.leader !== member) return;
    this.lines.push(`at leader: etcdctl move-leader ${this.idOf(event.member)}`);
    this.expectLeader(event);
  }

  /**
   * Writes a partition or heal. Members partitioned at the same time form one side and heal
   * together.
   */
  private connect({ what, member, at }: IncidentEvent): void {
    const rest = this.sides.filter((side) => !side.includes(member));
    const isCut = rest.length < this.sides.length;
    if (isCut === (what !== 'heal')) return;
    this.until(at);
    if (isCut) this.reachTerm(at);
    const side = this.incident.events
      .filter((event) => event.what === what && event.at === at)
      .map((event) => event.member);
    this.sides = isCut ? rest : [...rest, side];
    const others = [...this.present].filter(
      (one) => !this.sides.flat().includes(one) && !this.removed.has(one),
    );
    const all = [...this.sides, others].flatMap(
      (members) => members.map((one) => this.name(one)).join(',') || [],
    );
    this.lines.push(all.length < 2 ? 'play heal' : `play partition ${all.join(' / ')}`);
  }

  /**
   * Waits for an isolated member's term to rise. Without PreVote it keeps increasing, and the next
   * leader's term is higher still.
   */
  private reachTerm(at: number): void {
    const next = this.incident.events.find((event) => event.what === 'leader' && event.at >= at);
    const succession = this.incident.successions.find(({ term }) => term === next?.term);
    if (this.isSteered || next?.term === undefined || succession?.cause.type !== 'disturbed')
      return;
    this.lines.push(
      `play until "term >= ${next.term - 1 - this.offset} on ${this.name(succession.cause.by)}" --within 600s`,
    );
  }

  private slowDown({ member, until = 0 }: IncidentEvent): void {
    const costsLead = this.incident.successions.some(
      ({ cause, at }) => cause.type === 'slow-disk' && cause.leader === member && at <= until,
    );
    this.slow.set(member, until);
    // A slow disk has an effect only if there are writes.
    this.lines.push(
      'play traffic start --clients 2 --rate 5',
      `play disk ${this.name(member)} --latency ${costsLead ? 2500 : 400}ms`,
    );
  }

  private change({ what, member, isLearner }: IncidentEvent): void {
    const name = this.name(member);
    if (what === 'member-add') {
      // The member of a single-member cluster has etcd's default address.
      const url = `http://${name === 'default' ? 'localhost' : '127.0.0.1'}:${this.portOf(member)}`;
      this.lines.push(
        `at leader: etcdctl member add ${name} --peer-urls=${url}${isLearner === true ? ' --learner' : ''}`,
        'expect-exit 0',
      );
      this.added.add(member);
      // It replaces a member with the same name.
      if (this.removed.delete(member))
        this.lines.push(
          ...(this.down.delete(member) ? [] : [`play kill ${name}`]),
          `play wipe ${name}`,
        );
      return;
    }
    this.lines.push(
      `at leader: etcdctl member ${what === 'member-remove' ? 'remove' : 'promote'} ${this.idOf(member)}`,
      'expect-exit 0',
    );
    if (what === 'member-remove') this.removed.add(member);
  }

  end(): void {
    this.until(this.incident.to);
    this.lines.push('play status');
  }
}

/** Counts the gaps of leaderless terms. */
const gapsOf = ({ successions }: Incident): number =>
  successions.filter(({ term }, index) => term > (successions[index - 1]?.term ?? term) + 1).length;

function settingsOf({ version, electionTimeout }: Incident, isSteered: boolean): readonly string[] {
  const profile = version?.startsWith('3.4') === true ? ['--profile 3.4.23'] : [];
  return [
    ...profile,
    ...(isSteered
      ? STEERED
      : [
          `--election-timeout ${electionTimeout}ms`,
          `--heartbeat ${Math.round(electionTimeout / 10)}ms`,
        ]),
  ];
}

/**
 * Writes a scenario that elects the same leaders.
 * @param incident at most one part, since each seed runs all of its events
 * @param seed from 1 to {@link SEEDS}
 */
export function writeScenario(
  incident: Incident,
  seed: number,
  notes: ScenarioNotes,
): WrittenScenario {
  const first = incident.events.find(({ what }) => what === 'leader');
  const names = numbered(incident);
  if (first?.term === undefined) return { type: 'error', reason: { type: 'no-leader' } };
  if (incident.initial.length > MEMBERS_MAX)
    return { type: 'error', reason: { type: 'too-many-members', max: MEMBERS_MAX } };
  // A new cluster's first leader has term 2.
  const offset = first.term - 2;
  const isSteered = seed > TIMED_SEEDS || gapsOf(incident) > 1;
  const writer = new Writer(incident, offset, notes, isSteered);
  for (const event of incident.events) writer.take(event);
  writer.end();
  const renamed = [...names]
    .filter(([name, number]) => name !== number)
    .map(([name, number]) => `# ${notes.renamed(number, name)}`);
  const head = [`# ${notes.head}`, ...renamed];
  if (offset !== 0) head.push(`# ${notes.terms(offset)}`);
  if (isSteered) head.push(`# ${notes.steered}`);
  const begin = [
    `play new --nodes ${incident.initial.length} --seed ${seed}`,
    ...settingsOf(incident, isSteered),
  ].join(' ');
  return { type: 'ok', text: `${[...head, begin, ...writer.lines].join('\n')}\n` };
}
