/**
 * Measures decision point replays of a ten-second run, starting from points throughout it. A replay
 * runs for up to 30 more seconds if the outcome does not occur.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { runBaseline, replaysFrom, type ReplayableRun } from '#analysis/decision-point/replay.ts';
import { REPLAYS } from '#analysis/decision-point/decide.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const REPETITIONS = 5;
/** Number of starting points, the same as in a real search. */
const START_POINTS = 20;

/** Three members, two writes per second, and the leader killed after eight seconds. */
const RUN = `play new --nodes 3 --seed 7
play until "leader" --within 2s
for i in $(seq 14); do etcdctl put k $i; sleep 0.5; done
play kill leader
@10s play status
`;

/**
 * Returns the CPU time of all threads in this process, which is less sensitive to machine load than
 * wall time.
 */
const cpuSeconds = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / MICROS_PER_SECOND;
};

/** Rows for `npm run bench`. */
export function rows(): readonly Row[] {
  const loaded = loadScenario('decided', RUN, PROGRAMS);
  if (loaded.type === 'error') throw new Error(loaded.message);
  const run: ReplayableRun = {
    spec: loaded.spec,
    programs: PROGRAMS,
    base: undefined,
    until: loaded.end,
  };
  const outcome = ['etcd-1', 'etcd-2', 'etcd-3']
    .map((member) => ({ type: 'leader', member, term: 3 }) as const)
    .find((each) => runBaseline(run, each));
  const course = outcome && runBaseline(run, outcome);
  if (outcome === undefined || course === undefined) throw new Error('no leader at the end');
  const { instants } = course;
  const times: number[] = [];
  for (let repetition = 0; repetition < REPETITIONS; repetition++) {
    const began = cpuSeconds();
    for (let place = 0; place < START_POINTS; place++) {
      const line = place % 3 === 0 ? 'untouched' : 'recorded';
      const comes = replaysFrom(
        { run, course, outcome, line },
        instants[Math.floor((place * instants.length) / START_POINTS)] ?? 0,
      );
      for (let seed = 0; seed < REPLAYS / START_POINTS; seed++) comes(seed);
    }
    times.push(cpuSeconds() - began);
  }
  return [
    rowOf(
      `decided: ${REPLAYS} replays of a run of 10 s, 3 members`,
      's',
      times,
      'CPU time; the first sample includes warm-up',
    ),
  ];
}
