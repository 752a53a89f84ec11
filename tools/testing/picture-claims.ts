/**
 * `npm run claims -- [NAME…] [--frames N] [--jobs N] [--from SEED] [--per-step N]
 * [--render-every N]`: checks the page's claims against the run, in the data of each frame and in
 * the rendered output of a sample. `docs/internals/testing.md` lists the parts that it leaves out.
 * It plays the files in `content` whose path contains a NAME, or all of them. Random runs and
 * random attempts at puzzles then share the rest of the N frames equally.
 * With `--faults [--cases N] [--sentences]`, it instead checks the narration in the cases from the
 * fault menus whose name contains a NAME. Exits with 1 if any claim is false or missing.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { errorMessage } from '#base/error-message.ts';
import { createPrng } from '#base/prng.ts';
import { PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { checkLesson } from '../claims/check-lesson.ts';
import { playPanelRun } from '../claims/check-panel-run.ts';
import { checkChaosRun, checkUserRun } from '../claims/check-random-run.ts';
import { Verdicts } from '../claims/checks.ts';
import { faultCases } from '../claims/faults/fault-cases.ts';
import { playCase } from '../claims/faults/play-case.ts';
import { problemsOf } from '../claims/faults/required-claims.ts';
import { sentencesOf } from '../claims/faults/sentences.ts';
import { readPlayFiles } from '../docs/content-problems.ts';
import { checkRandomAttempts, Findings, loadPuzzle } from '../claims/puzzles/check-attempt.ts';

const CHAOS_MICROS = 6_000_000;
const USER_ACTIONS = 14;
const PANEL_REQUESTS = 12;
const PUZZLE_ATTEMPTS = 10;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    frames: { type: 'string', default: '0' },
    jobs: { type: 'string', default: '1' },
    from: { type: 'string', default: '1' },
    'per-step': { type: 'string', default: '200' },
    'render-every': { type: 'string', default: '1' },
    faults: { type: 'boolean' },
    cases: { type: 'string' },
    sentences: { type: 'boolean' },
    // Set for the child processes, which each take a share of the files and seeds.
    job: { type: 'string', default: '0' },
  },
});

function wholeNumber(flag: keyof typeof values, least: number): number {
  const value = Number(values[flag]);
  if (Number.isSafeInteger(value) && value >= least) return value;
  console.error(`--${flag} must be a whole number of at least ${least}, not "${values[flag]}"`);
  return process.exit(2);
}

const [jobs, job, firstSeed] = [
  wholeNumber('jobs', 1),
  wholeNumber('job', 0),
  wholeNumber('from', 0),
];
const frames = wholeNumber('frames', 0) / jobs;
const caseLimit = values.cases === undefined ? Infinity : wholeNumber('cases', 1);
const verdicts = new Verdicts();
const options = {
  verdicts,
  framesPerStep: wholeNumber('per-step', 0),
  renderEvery: wholeNumber('render-every', 1),
};
/** Under steady traffic, almost every frame of a random run shows a new situation. */
const sparse = { ...options, renderEvery: 25 * options.renderEvery };

type Source = 'content' | 'random runs' | 'puzzles';
const SOURCES: readonly Source[] = ['content', 'random runs', 'puzzles'];
const totals = new Map<string, number>();
const total = (name: string): number => totals.get(name) ?? 0;
const count = (name: string, more: number): void => void totals.set(name, total(name) + more);
const framesOf = (...sources: readonly Source[]): number =>
  sources.reduce((sum, source) => sum + total(`frames of ${source}`), 0);

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Runs a check, and prints its false claims and the progress. */
async function report(
  source: Source,
  name: string,
  check: (findings: Findings) => Promise<void> | void,
): Promise<void> {
  const [known, before, start] = [verdicts.falseClaims.length, verdicts.frames, cpuSeconds()];
  const findings = new Findings();
  try {
    await check(findings);
  } catch (error) {
    console.log(`FAILED ${name}: ${errorMessage(error)}`);
    count('failed runs', 1);
  }
  const texts = [
    ...verdicts.falseClaims.slice(known).map(({ text }) => text),
    ...[...findings.falseClaims].map(([kind, example]) => `${name}: ${kind}, ${example}`),
  ];
  for (const text of texts) console.log(`FALSE ${text}`);
  count('false claims', texts.length);
  count(`frames of ${source}`, verdicts.frames - before + findings.frames);
  count(`CPU-seconds for ${source}`, cpuSeconds() - start);
  const progress = `${framesOf(...SOURCES)} frames in ${Math.round(cpuSeconds())} CPU-seconds`;
  console.log(`job ${job}, ${name}: ${progress}`);
}

const isWanted = (name: string): boolean =>
  positionals.length === 0 || positionals.some((part) => name.includes(part));

const sentences = new Set<string>();

/** Prints a new sentence. A child process passes it on, since another may have found it too. */
function printSentence(sentence: string): void {
  if (sentences.has(sentence)) return;
  sentences.add(sentence);
  if (job > 0) process.send?.(sentence);
  else console.log(`SENTENCE ${sentence}`);
}

async function checkFaults(): Promise<void> {
  const cases = (await faultCases()).filter(({ name }) => isWanted(name)).slice(0, caseLimit);
  for (const each of cases.filter((_, at) => at % jobs === job % jobs)) {
    try {
      const played = await playCase(each);
      const problems = problemsOf(played);
      for (const { rule, shown } of problems) console.log(`FALSE ${each.name}\t${rule}\t${shown}`);
      count('false claims', problems.length);
      count('passed cases', problems.length === 0 ? 1 : 0);
      count(
        'failed requests',
        played.requests.filter(({ exit }) => exit && exit.code !== 0).length,
      );
      count('rewinds', played.rewinds.length);
      if (values.sentences) for (const sentence of sentencesOf(played)) printSentence(sentence);
    } catch (error) {
      console.log(`FAILED ${each.name}: ${errorMessage(error)}`);
      count('failed runs', 1);
    }
    count('cases', 1);
    if (total('cases') % 100 === 0)
      console.log(`job ${job}: ${total('passed cases')} of ${total('cases')} cases passed`);
  }
  count('CPU-seconds', cpuSeconds());
}

async function checkShare(): Promise<void> {
  if (values.faults) return checkFaults();
  const files = [...readPlayFiles()].filter(
    ([path, text]) => /^lesson:/m.test(text) && isWanted(path),
  );
  for (const [path, text] of files.filter((_, at) => at % jobs === job % jobs))
    await report('content', path, () => checkLesson(path, text, options));

  const puzzles = PUZZLES.map(({ id }) => ({ id, puzzle: loadPuzzle(id) }));
  // The two sources alternate, so that a run that is cut short has covered both.
  let [runSeed, puzzleSeed] = [firstSeed + (job % jobs), firstSeed + (job % jobs)];
  while (framesOf(...SOURCES) < frames)
    if (framesOf('random runs') <= framesOf('puzzles')) {
      const seed = runSeed;
      runSeed += jobs;
      await report('random runs', `seed ${seed}`, async () => {
        await checkChaosRun(seed, CHAOS_MICROS, sparse);
        await checkUserRun(seed, USER_ACTIONS, { ...sparse, framesPerStep: Infinity });
        const { responses, check } = await playPanelRun(seed, PANEL_REQUESTS);
        check(responses, verdicts);
      });
    } else {
      const seed = puzzleSeed;
      puzzleSeed += jobs;
      await report('puzzles', `puzzle seed ${seed}`, (findings) => {
        for (const { id, puzzle } of puzzles)
          checkRandomAttempts(puzzle, createPrng(seed, id), PUZZLE_ATTEMPTS, findings);
      });
    }
  count('rendered frames', verdicts.rendered);
  count('rewound frames', verdicts.rewound);
  for (const [kind, claims] of verdicts.counts) count(`claims of ${kind}`, claims);
}

/** Runs a job in a child process, and adds its totals. */
async function delegate(other: number): Promise<void> {
  const child = fork(new URL(import.meta.url), [...process.argv.slice(2), `--job=${other}`]);
  child.on('message', (message: string | readonly (readonly [string, number])[]) => {
    if (typeof message === 'string') printSentence(message);
    else for (const [name, more] of message) count(name, more);
  });
  await once(child, 'close');
  if (child.exitCode !== 0) count('failed runs', 1);
}

if (job > 0) {
  await checkShare();
  process.send?.([...totals], () => process.disconnect?.());
} else {
  if (jobs === 1) await checkShare();
  else await Promise.all(Array.from({ length: jobs }, (_, at) => delegate(at + 1)));
  for (const name of [...totals.keys()].toSorted())
    console.log(`${name}: ${Math.round(total(name))}`);
  const checked = values.faults ? `${total('cases')} cases` : `${framesOf(...SOURCES)} frames`;
  console.log(`${checked}, ${total('false claims')} false claims`);
  if (total('false claims') + total('failed runs') > 0) process.exitCode = 1;
}
