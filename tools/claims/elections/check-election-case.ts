/** Runs a seed with and without a fault, and checks that "Why?" blames it for the difference. */

import { isDown } from '#base/process-status.ts';
import { englishWhy } from '#i18n/en/why.ts';
import type { Selection } from '#protocol/selection.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { isFactTrue } from '#runtime/explain/testing/claims.ts';
import { Moment } from '#runtime/explain/testing/moment.ts';
import { Witness } from '#runtime/explain/testing/witness.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import { PAPER } from '../check-random-run.ts';
import { CAUSES, nameOf, type Cause, type ElectionCase } from './election-cases.ts';

const SECOND = 1_000_000;
const FAULT_SECONDS = 7;
const REPAIRED_SECONDS = 5;

export interface Answer {
  readonly question: string;
  readonly at: number;
  readonly reasons: readonly WhyReason[];
  readonly bullets: readonly string[];
}

/** Returns a function that types a line, with its placeholders filled in. */
async function startCluster(lab: LiveRunFixture): Promise<(line: string) => Promise<void>> {
  const leader = await lab.untilLeader();
  await lab.pass(0.55 * SECOND);
  const { core } = lab.run.sim;
  const [follower, other] = core.slots.map(({ name }) => name).filter((name) => name !== leader);
  const heartbeat = (): number | undefined =>
    [...core.agenda.entries()].flatMap(({ item }) =>
      item.type === 'peer' && item.flight.kind === 'MsgHeartbeat' ? item.flight.sent : [],
    )[0];
  let lines = 0;
  return async (line) => {
    if (line.includes('MESSAGE')) await lab.until(() => heartbeat() !== undefined);
    const words = new Map<string, string | number | undefined>([
      ['LEADER', leader],
      ['FOLLOWER', follower],
      ['OTHER', other],
      ['MESSAGE', heartbeat()],
      ['URL', lab.slot(leader).config.clientUrls.join()],
    ]);
    const before = lab.run.sim.spec().commands.length;
    const typed = line.replaceAll(/\b[A-Z]{3,}\b/g, (word) => `${words.get(word)}`);
    await lab.type(typed, line.startsWith('play') ? 'main' : `client-${lines++}`);
    await lab.pass(1000);
    if (lab.run.sim.spec().commands.length === before) throw new Error(`${typed} was refused`);
  };
}

/** Plays a case, and asks about every election and outage before and after the repair. */
export async function playCase(
  { cluster, seed, fault, hasWrites, harmless }: ElectionCase,
  witness?: Witness,
): Promise<readonly Answer[]> {
  const lab = new LiveRunFixture(seed, {
    nodes: cluster.nodes,
    ...(cluster.preset === 'paper' && PAPER),
  });
  lab.onStep = (run) => witness?.look(run.played, run.sim.core);
  const type = await startCluster(lab);
  const start = lab.items.length;
  const answers: Answer[] = [];
  const ask = async (selection?: Selection): Promise<void> => {
    const { question, reasons } = await explainQueries.why(lab.inquiry, selection);
    const bullets = reasons.map(
      ({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text,
    );
    answers.push({
      question: englishWhy.question(question),
      at: lab.run.playhead,
      reasons,
      bullets,
    });
  };
  const askAboutWins = async (): Promise<void> => {
    const wins = lab.items.slice(start).filter(({ fact }) => fact.type === 'became-leader');
    for (const { id, at } of new Set([...wins.slice(0, 3), ...wins.slice(-1)]))
      await ask({ type: 'event', id, at });
  };
  for (const line of [harmless, fault]) if (line) await type(line);
  for (let second = 0; second < FAULT_SECONDS; second++) {
    if (hasWrites && second % 2 === 0) await type(`etcdctl --endpoints=URL put k ${second}`);
    await lab.pass(SECOND);
    if (lab.leader === undefined && second % 3 === 0) await ask();
  }
  await askAboutWins();
  await type('play heal --all');
  for (const { name } of lab.run.sim.core.slots.filter(isDown)) await type(`play restart ${name}`);
  if (lab.leader === undefined) await ask();
  await lab.pass(REPAIRED_SECONDS * SECOND);
  await askAboutWins();
  for (const { bytes } of lab.run.window.blocksUpTo(Infinity, Infinity)) witness?.take(bytes);
  return answers;
}

function namesOnly(bullet: string, cause: Cause | undefined): boolean {
  if (cause === undefined || !CAUSES[cause].test(bullet)) return false;
  const rest = bullet.replaceAll(new RegExp(CAUSES[cause], 'gi'), '');
  return !Object.values(CAUSES).some((other) => other.test(rest));
}

const controls = new Map<string, Promise<readonly Answer[]>>();

/** Returns the problems, or undefined if the fault causes neither an election nor an outage. */
export async function checkCase(given: ElectionCase): Promise<readonly string[] | undefined> {
  const witness = new Witness();
  const answers = await playCase(given, witness);
  if (answers.length === 0) return undefined;
  const without = { ...given, fault: '' };
  const control = controls.get(nameOf(without)) ?? playCase(without);
  controls.set(nameOf(without), control);
  if ((await control).length > 0) return [`${nameOf(without)}: an election without the fault`];
  const problems = new Set<string>();
  for (const { question, at, reasons, bullets } of answers) {
    const report = (problem: string): void =>
      void problems.add(`${nameOf(given)}: ${question} ${problem}`);
    if (!namesOnly(bullets[0] ?? '', given.cause)) report(`wrong cause: ${bullets[0]}`);
    for (const [place, { fact, event, of }] of reasons.entries()) {
      const moment = new Moment(witness, of ?? at, witness.get(event), () =>
        Promise.resolve(undefined),
      );
      if (!(await isFactTrue(fact, moment))) report(`false: ${bullets[place]}`);
      if (fact.type === 'campaigns-failed' && fact.reason === 'unfinished')
        report(`no reason: ${bullets[place]}`);
    }
  }
  return [...problems];
}
