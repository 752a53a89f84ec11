/** Checks the adaptive speed against real runs, with a simulated wall clock. */
import { describe, expect, it } from 'vitest';
import { Playback, SLICE_MILLIS } from '#runtime/playback/playback.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { MemberRole } from '#protocol/frame.ts';

/** A first visit to a cluster of three members. */
class Visit {
  readonly lab: LiveRunFixture;
  readonly playback = new Playback(() => this.#millis * 1000);
  #millis = 0;

  constructor(seed: number) {
    this.lab = new LiveRunFixture(seed);
    this.playback.welcome();
  }

  /** Plays until the condition holds, and returns the wall ms that it took. */
  async until(holds: () => boolean): Promise<number> {
    const start = this.#millis;
    while (!holds()) {
      if (this.#millis - start > 30_000) throw new Error('the condition did not hold within 30 s');
      this.#millis += SLICE_MILLIS;
      await this.playback.slice(this.lab.run, () => Promise.resolve(false));
    }
    return this.#millis - start;
  }

  untilRole(role: MemberRole): Promise<number> {
    const { slots } = this.lab.run.sim.core;
    return this.until(() => slots.some((slot) => slot.life === 'up' && slot.status?.role === role));
  }

  /** Plays until every member has applied the eight bootstrap entries. */
  untilServing(): Promise<number> {
    const { slots } = this.lab.run.sim.core;
    return this.until(() => slots.every(({ status }) => (status?.applied ?? 0) >= 8));
  }

  async settle(): Promise<void> {
    const end = this.#millis + 4000;
    await this.until(() => this.#millis >= end);
  }

  async run(line: string): Promise<number> {
    await this.lab.type(line);
    return this.until(() => !this.lab.run.terminals.busy);
  }
}

describe.each([1, 2, 3, 4, 5])('a first visit with seed %i', (seed) => {
  it('shows the timeout, the pre-vote and the vote, and has a leader within 2 s', async () => {
    const visit = new Visit(seed);
    const timeout = await visit.untilRole('pre-candidate');
    const preVote = await visit.untilRole('candidate');
    const vote = await visit.untilRole('leader');
    expect(timeout).toBeGreaterThan(150);
    expect(Math.min(preVote, vote)).toBeGreaterThan(480);
    expect(timeout + preVote + vote).toBeLessThan(2000);
  });

  it('applies the bootstrap entries within half a second of the election', async () => {
    const visit = new Visit(seed);
    await visit.untilRole('leader');
    expect(await visit.untilServing()).toBeLessThan(500);
  });

  it('answers a put that was sent before the election soon after it', async () => {
    const visit = new Visit(seed);
    await visit.untilRole('pre-candidate');
    expect(await visit.run('etcdctl put foo bar')).toBeLessThan(3500);
  });

  it('shows the first put slowly, and later ones faster', async () => {
    const visit = new Visit(seed);
    await visit.settle();
    const first = await visit.run('etcdctl put foo bar');
    expect(first).toBeGreaterThan(1800);
    expect(first).toBeLessThan(4500);
    await visit.settle();
    expect(await visit.run('etcdctl put foo baz')).toBeLessThan(first * 0.6);
  });

  it('shows the election after the first kill slowly, within 5 s', async () => {
    const visit = new Visit(seed);
    await visit.settle();
    await visit.run('play kill leader');
    const timeout = await visit.untilRole('pre-candidate');
    const election = await visit.untilRole('leader');
    expect(election).toBeGreaterThan(2300);
    expect(timeout + election).toBeLessThan(5000);
  });

  it('shows the first election and the bootstrap entries slowly in a lesson', async () => {
    const visit = new Visit(seed);
    visit.playback.inLesson = true;
    expect(await visit.untilRole('leader')).toBeGreaterThan(3600);
    expect(await visit.untilServing()).toBeGreaterThan(1500);
  });
});
