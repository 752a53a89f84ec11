/**
 * `npm run claims -- [NAME…] [--frames N] [--from SEED] [--per-step N]`: checks that the page draws
 * only true claims. It plays the files in `content` whose path contains a NAME, or all of them, and
 * then random runs until it has checked N frames. Exits with 1 if any claim is false.
 */
import { parseArgs } from 'node:util';
import { errorMessage } from '#base/error-message.ts';
import { checkLesson } from '../claims/check-lesson.ts';
import { checkChaosRun, checkUserRun } from '../claims/check-random-run.ts';
import { CLAIM_KINDS, Verdicts } from '../claims/checks.ts';
import { readPlayFiles } from '../docs/content-problems.ts';

const CHAOS_MICROS = 6_000_000;
const USER_ACTIONS = 14;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    frames: { type: 'string', default: '0' },
    from: { type: 'string', default: '1' },
    'per-step': { type: 'string', default: '200' },
  },
});
const verdicts = new Verdicts();
const options = { verdicts, framesPerStep: Number(values['per-step']) };

async function report(name: string, check: () => Promise<void>): Promise<void> {
  const known = verdicts.falseClaims.length;
  await check().catch((error: unknown) => {
    console.log(`FAILED ${name}: ${errorMessage(error)}`);
    process.exitCode = 1;
  });
  for (const { text } of verdicts.falseClaims.slice(known)) console.log(`FALSE ${text}`);
  const seconds = Math.round(process.cpuUsage().user / 1e6);
  console.log(`${name}: ${verdicts.frames} frames so far, in ${seconds} CPU-seconds`);
}

for (const [path, text] of readPlayFiles())
  if (
    /^lesson:/m.test(text) &&
    (positionals.length === 0 || positionals.some((name) => path.includes(name)))
  )
    await report(path, () => checkLesson(path, text, options));
for (let seed = Number(values.from); verdicts.frames < Number(values.frames); seed++)
  await report(`seed ${seed}`, async () => {
    await checkChaosRun(seed, CHAOS_MICROS, options);
    await checkUserRun(seed, USER_ACTIONS, { verdicts, framesPerStep: 100_000 });
  });

for (const kind of CLAIM_KINDS) console.log(`${kind}: ${verdicts.counts.get(kind) ?? 0} claims`);
const { frames, rewound, falseClaims } = verdicts;
console.log(`${frames} frames (${rewound} rewound), ${falseClaims.length} false claims`);
if (falseClaims.length > 0) process.exitCode = 1;
