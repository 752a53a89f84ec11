/** Compares the examples' logs with the figures of the Raft paper. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { elementAt } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

it.each([
  [7, '1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333'],
  [8, '124 12 12 1 down'],
])('the first step of the example ends in Figure %i', (figure, logs) => {
  const read = readLesson(readFileSync(`content/scenarios/paper-figure-${figure}.play`, 'utf8'));
  if (read.type === 'error') throw new Error(read.message);
  const { spec, to } = elementAt(playLessonSync(read.lesson).steps, 0);
  const sim = Simulator.begin({ spec, programs: PROGRAMS });
  const host = createEtcdHost();
  advanceTo(sim, host, simTime(to));
  const terms = sim.core.slots.map(({ actor }) => {
    const log = host.inspect(actor, { type: 'log', from: 1, to: 20 });
    return log?.cells.map(({ term }) => term).join('') ?? 'down';
  });
  expect(terms.join(' ')).toBe(logs);
});
