/** Plays runs with random faults, and checks the frame after every step and at earlier times. */

import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { elementAt } from '#base/assert.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import { PAPER_CLUSTER } from '#protocol/controller.ts';
import { randomSpec } from '#runtime/explain/testing/random-run.ts';
import { checkLesson } from './check-lesson.ts';
import { CheckedPage, type CheckOptions } from './checked-page.ts';

/** The options of the Raft paper button. */
export const PAPER = { ...PAPER_CLUSTER, preVote: false, checkQuorum: false } as const;
const MIXES = Object.values(FAULT_MIXES);
const REWINDS = 6;
/** Each rewind replays from a checkpoint, so they stay within a window of this many virtual µs. */
const REWIND_MICROS = 500_000;

const pick = <T>(list: readonly T[], random: Prng): T =>
  elementAt(list, random.nextBelow(list.length));

/**
 * Checks a chaos run, which has every kind of fault and steady traffic. Odd seeds use the preset of
 * the Raft paper.
 * @param micros virtual time to run with faults
 */
export async function checkChaosRun(
  seed: number,
  micros: number,
  options: CheckOptions,
): Promise<void> {
  const random = createPrng(seed, 'claims/chaos');
  const mix = pick(MIXES, random);
  options.verdicts.place = `chaos seed ${seed} (${mix.name})`;
  const { spec, witness, endsAt } = randomSpec(seed, mix, micros, seed % 2 === 1 ? PAPER : {});
  const page = new CheckedPage(options);
  page.witness = witness;
  page.session.resume(await page.session.runs.openAt(spec, 0));
  witness.look(0, page.run.sim.core);
  // The recovery at the end can be long and uneventful.
  const end = Math.min(endsAt, 1.5 * micros);
  await page.playTo(end, ({ played, sim }) => {
    witness.look(played, sim.core);
    return true;
  });
  const from = random.nextBelow(end - REWIND_MICROS);
  for (let at = 0; at < REWINDS; at++) await page.rewind(from, from + REWIND_MICROS, random);
  await page.session.close();
}

/** Returns an example in which a user clicks faults and sends requests at random. */
function randomExample(seed: number, actions: number): string {
  const random = createPrng(seed, 'claims/example');
  const names = Array.from({ length: pick([3, 3, 5], random) }, (_, at) => `etcd-${at + 1}`);
  const undo = new Map<string, string>();
  const lines = Array.from({ length: actions }, (_, at) => {
    const name = pick(names, random);
    const toggle = (fault: string, remedy: string): string => {
      const line = `play ${undo.get(name) ?? fault} ${name}`;
      if (!undo.delete(name)) undo.set(name, remedy);
      return line;
    };
    const request = (words: string): string => `&c${at} at ${name}: etcdctl ${words}`;
    const split = 1 + random.nextBelow(names.length - 1);
    const action = pick(
      [
        () => request(`put fruit v${at}`),
        () => request(`put fruit v${at}`),
        () => request('get fruit'),
        () => request('get fruit --consistency=s'),
        () => toggle('kill', 'restart'),
        () => toggle('freeze', 'thaw'),
        () => `play isolate ${name}`,
        () => `play partition ${names.slice(0, split).join()} / ${names.slice(split).join()}`,
        () => 'play heal',
      ],
      random,
    );
    return `${action()}\nplay run ${pick([5, 50, 400, 2500], random)}ms`;
  });
  return `lesson: Random
picture: value fruit
play new --nodes ${names.length} --seed ${seed}${seed % 2 === 1 ? ' --paper' : ''}
play until "leader" --within 10s
play run 100ms
see: Watch.
${lines.join('\n')}`;
}

/** Checks a run with a user's faults and requests. Odd seeds use the preset of the Raft paper. */
export const checkUserRun = (seed: number, actions: number, options: CheckOptions): Promise<void> =>
  checkLesson(`user seed ${seed}`, randomExample(seed, actions), options);
