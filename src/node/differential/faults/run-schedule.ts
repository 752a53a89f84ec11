/** Runs a schedule against one cluster, and returns everything that its clients saw. */

import { setTimeout as sleep } from 'node:timers/promises';

import { elementAt } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { KVService } from '#etcd/api/rpc.ts';
import {
  FAULTS,
  type ActiveFault,
  type Fault,
  type Roles,
} from '#node/differential/faults/faults.ts';
import {
  createFixture,
  release,
  startExpiry,
  type Fixture,
} from '#node/differential/faults/fixture.ts';
import { hold, type Outcomes } from '#node/differential/faults/holds.ts';
import { Operator } from '#node/differential/faults/operator.ts';
import {
  CHANGE_PROBES,
  PROBES,
  READ_PROBES,
  type Probe,
} from '#node/differential/faults/probes.ts';
import { Recorder, type Observation } from '#node/differential/faults/recorder.ts';
import { episodeName, type Episode, type Schedule } from '#node/differential/faults/schedule.ts';
import type { StartServers } from '#node/differential/faults/servers.ts';
import { Disturbance, eventually, required, within } from '#node/differential/faults/waits.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { makeCertificates } from '#node/server/testing/certificates.ts';

/** Observations by `episode | role | phase | call`. */
export type Observations = ReadonlyMap<string, Observation>;

/** Lets etcd commit its backend before a fault, and notice closed connections after one. */
const PAUSE_MILLIS = 250;
/** Longer than etcd's HealthInterval. */
const CONNECTED_MILLIS = 5500;
/** Longer than an election, and much shorter than etcd's request timeout. */
const BRIEF_MILLIS = 2200;
/** Long enough for an election and the expiry of a short lease. */
const EXPIRY_MILLIS = 6000;
/** A call that takes longer counts as still open. */
const ANSWER_MILLIS = 20_000;

/** Mutable; runs once. */
class EpisodeRun {
  readonly #operator: Operator;
  readonly #episode: Episode;
  readonly #fixture: Fixture;
  readonly #roles: Roles;
  readonly #recorder = new Recorder();

  constructor(operator: Operator, episode: Episode, fixture: Fixture, leader: number) {
    this.#operator = operator;
    this.#episode = episode;
    this.#fixture = fixture;
    const followers = operator.members.filter((member) => member !== leader);
    this.#roles = { leader, follower: elementAt(followers, 0), bystander: elementAt(followers, 1) };
  }

  async run(): Promise<Observations> {
    const operator = this.#operator;
    const { timing } = this.#episode;
    const fault: Fault = FAULTS[this.#episode.fault];
    const before = operator.members;
    if (fault.changesMembers === true) await sleep(CONNECTED_MILLIS);
    const held = await this.#hold();

    const active = await required('the fault', fault.inject(operator, this.#roles));
    // Clients keep their token after the repair, unlike the operator.
    const { token } = operator;
    const expired = sleep(EXPIRY_MILLIS, undefined, { ref: false });
    if (timing === 'late') await this.#settle(active);
    await sleep(PAUSE_MILLIS);
    const targets = [...before, active.learner ?? []].flat();
    const during = targets.map((member) => this.#probe('during', member, token));
    this.#changeMembers(token);
    const served = during.filter((_, index) => !active.down.includes(elementAt(targets, index)));
    await within(
      timing === 'brief' ? BRIEF_MILLIS : ANSWER_MILLIS,
      Promise.all([...served, expired]),
    );
    await sleep(PAUSE_MILLIS);
    const successor = await this.#settle(active);

    this.#recorder.startRepair();
    await active.repair?.();
    const leader = await operator.awaitHealthy();
    await within(ANSWER_MILLIS, Promise.all(during));
    const after = operator.members.map((member) => this.#probe('after', member, token));
    await within(ANSWER_MILLIS, Promise.all(after));
    await required(
      'the reads',
      Promise.all(before.map((member) => this.#checkPut(member, leader))),
    );
    await release(operator, leader, this.#fixture);
    await within(ANSWER_MILLIS, Promise.all(held));
    return new Map(
      this.#recorder.calls.map(({ member, name, observation }) => [
        `${this.#roleOf(member, name, active, successor)} | ${name}`,
        observation,
      ]),
    );
  }

  /** Opens the held calls, and returns a promise for each member's responses. */
  async #hold(): Promise<readonly Promise<unknown>[]> {
    const operator = this.#operator;
    const { members } = operator;
    const holds = await Promise.all(members.map((member) => hold(operator, member, this.#fixture)));
    await startExpiry(operator, this.#roles.leader, this.#fixture);
    await sleep(PAUSE_MILLIS);
    if ((await operator.leaderOf(members)) !== this.#roles.leader)
      throw new Disturbance('the leader changed before the fault');
    return holds.map(({ waiting, idle }, index) => {
      void this.#recorder.track(elementAt(members, index), 'held', idle);
      return this.#recorder.track(elementAt(members, index), 'held', waiting);
    });
  }

  /** Waits until the remaining voters have noticed the fault, and returns their leader. */
  #settle({ down }: ActiveFault): Promise<number | undefined> {
    const up = Object.values(this.#roles).filter((member) => !down.includes(member));
    if (up.length > down.length) return this.#operator.awaitLeader(up);
    return eventually(async () => {
      const leader = await this.#operator.leaderOf(up);
      if (leader !== undefined) throw new Disturbance('the leader did not step down');
      return leader;
    });
  }

  #probe(phase: string, member: number, token: string | undefined): Promise<unknown> {
    const { read } = this.#episode;
    const client = this.#operator.connect(member, token);
    const own = this.#ownKey(phase, member);
    const probes: Record<string, Probe> = { ...PROBES, [read]: READ_PROBES[read] };
    const outcomes: Outcomes = Object.fromEntries(
      Object.entries(probes).map(([name, probe]) => [name, probe(client, this.#fixture, own)]),
    );
    return this.#recorder.track(member, phase, outcomes);
  }

  /** Does not wait for the outcome, because a lost change never has one. */
  #changeMembers(token: string | undefined): void {
    const { change } = this.#episode;
    const { bystander } = this.#roles;
    const outcome = CHANGE_PROBES[change](this.#operator.connect(bystander, token));
    void this.#recorder.track(bystander, 'during', { [change]: outcome });
  }

  #ownKey(phase: string, member: number): string {
    return `${this.#fixture.prefix}/${phase}-${member}`;
  }

  /** Records whether a put took effect, which it may have done despite an error. */
  #checkPut(member: number, leader: number): Promise<unknown> {
    const key = utf8(this.#ownKey('during', member));
    const effect = this.#operator
      .connect(leader)
      .observe(KVService.Range, { key }, ({ count }) => (count > 0n ? 'stored' : 'lost'));
    return this.#recorder.track(member, 'during', { 'effect of the put': effect });
  }

  /** If only the leader is down, its followers differ only in which of them wins the election. */
  #roleOf(
    member: number,
    call: string,
    { down }: ActiveFault,
    successor: number | undefined,
  ): string {
    const role = Object.entries(this.#roles).find(([, holder]) => holder === member)?.[0];
    if (role === undefined) return 'new member';
    const isReplaced = successor !== undefined && down.includes(this.#roles.leader);
    if (!isReplaced || role === 'leader' || call.endsWith(this.#episode.change)) return role;
    return member === successor ? 'successor' : 'bystander';
  }
}

/** @throws Disturbance if the cluster could not follow the schedule */
export async function runSchedule(start: StartServers, schedule: Schedule): Promise<Observations> {
  const tls = schedule.tls ? makeCertificates() : undefined;
  const operator = new Operator(await start({ tls, seed: schedule.seed }));
  const observations = new Map<string, Observation>();
  try {
    if (schedule.auth) await operator.enableAuth();
    for (const [index, episode] of schedule.episodes.entries()) {
      const leader = await operator.awaitHealthy();
      const fixture = await createFixture(operator, leader, `episode-${index}`);
      for (const [name, observation] of await new EpisodeRun(
        operator,
        episode,
        fixture,
        leader,
      ).run())
        observations.set(`${episodeName(episode, index)} | ${name}`, observation);
      operator.disconnect();
    }
    return observations;
  } finally {
    operator.disconnect();
    await operator.servers.stop();
    if (tls) await cleanUp(tls.folder);
  }
}
