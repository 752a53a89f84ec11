import { describe, expect, it } from 'vitest';
import { GLIDE_MILLIS } from '#protocol/frame.ts';
import { Playback } from '#runtime/playback/playback.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const MILLI = 1000;

describe('Playback', () => {
  it('requests a frame per slice, but only ten per second at the fastest speed', () => {
    let wall = 0;
    const playback = new Playback(() => wall);
    const pictures = (millis: number): number => {
      let due = 0;
      for (const end = wall + millis * MILLI; wall < end; wall += 10 * MILLI)
        if (playback.isFrameDue()) due++;
      return due;
    };
    expect(pictures(1000)).toBe(100);
    playback.pace = { type: 'fastest' };
    expect(pictures(1000)).toBe(10);
    playback.pace = { type: 'adaptive' };
    expect(pictures(1000)).toBe(100);
  });

  it.each([
    { requests: 1000, rate: 1, frames: 10 },
    { requests: 1000, rate: 1 / 5, frames: 100 },
    { requests: 50, rate: 1, frames: 100 },
  ])(
    'requests $frames frames in 100 slices with $requests requests/s at a rate of $rate',
    async ({ requests, rate, frames }) => {
      let wall = 0;
      const playback = new Playback(() => wall);
      const lab = new LiveRunFixture(7);
      await lab.type(`play traffic start --rate ${requests}`);
      await lab.pass(10 * MILLI);
      playback.pace = { type: 'fixed', rate };
      await playback.slice(lab.run, () => Promise.resolve(false));
      let due = 0;
      for (; wall < 1000 * MILLI; wall += 10 * MILLI) if (playback.isFrameDue()) due++;
      expect(due).toBe(frames);
    },
  );

  it.each([
    { inLesson: true, reducesMotion: false, waits: true },
    { inLesson: true, reducesMotion: true, waits: false },
    { inLesson: false, reducesMotion: false, waits: false },
  ])('waits for the members to move only in a lesson with motion: %j', async (settings) => {
    let wall = 0;
    const playback = new Playback(() => wall);
    playback.pace = { type: 'fixed', rate: 1 / 100 };
    playback.inLesson = settings.inLesson;
    playback.reducesMotion = settings.reducesMotion;
    const lab = new LiveRunFixture(7);
    /** Returns whether virtual time passes within some wall ms. */
    const moves = async (millis: number): Promise<boolean> => {
      const from = lab.run.playhead;
      for (const end = wall + millis * MILLI; wall < end; wall += 50 * MILLI)
        await playback.slice(lab.run, () => Promise.resolve(false));
      return lab.run.playhead > from;
    };
    expect(await moves(100)).toBe(true);
    for (const line of ['play isolate etcd-1', 'play heal']) {
      await lab.type(line);
      await moves(100);
      expect(await moves(GLIDE_MILLIS - 100)).toBe(!settings.waits);
      expect(await moves(GLIDE_MILLIS)).toBe(true);
    }
  });

  it('skips the delay between slices at the fastest speed unless it is idle', async () => {
    let wall = 0;
    const playback = new Playback(() => (wall += MILLI));
    const lab = new LiveRunFixture(7);
    const stops = () => Promise.resolve(false);
    playback.pace = { type: 'fastest' };
    await playback.slice(lab.run, stops);
    expect(playback.restMillis).toBe(0);
    await lab.type('play kill all');
    while (lab.run.sim.nextStepAt() !== undefined) await playback.slice(lab.run, stops);
    await playback.slice(lab.run, stops);
    expect(playback.restMillis).toBe(16);
  });
});
