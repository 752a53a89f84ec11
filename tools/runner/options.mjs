/** Parses the command line of `npm test`. */
import { parseArgs } from 'node:util';
import { STAGES } from './stages.mjs';

const NAMES = STAGES.map(({ name }) => name);

export const USAGE = `Usage: npm test -- [--quick | --ci | --all] [--only STAGE,...] [--strict]

  (no flag)  Run the static checks, the unit tests, the etcd recordings, the build,
             and the main journeys and visual tests in Chromium. Long searches run
             only a sample of their seeds and cases.
  --quick    Run only types, lint and the fast unit tests. Same as npm run test:quick.
  --ci       Run every stage, including Firefox, WebKit, live etcd, real clients and the package.
             Samples the long searches and the browser tests. Lists the missing programs, then
             installs them.
  --all      Like --ci, but without sampling.
  --only     Run only the named stages, whichever tier they belong to.
  --strict   Fail if a test is skipped because a program is missing.

Stages: ${NAMES.join(', ')}`;

const FLAGS = /** @type {const} */ ({
  quick: { type: 'boolean', default: false },
  ci: { type: 'boolean', default: false },
  all: { type: 'boolean', default: false },
  only: { type: 'string', multiple: true },
  strict: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
});

function readFlags(args) {
  try {
    return parseArgs({ args, options: FLAGS }).values;
  } catch (error) {
    throw new Error(`${error.message}\n\n${USAGE}`, { cause: error });
  }
}

function stagesNamed(lists) {
  const names = lists.flatMap((list) => list.split(',')).map((name) => name.trim());
  const unknown = names.filter((name) => !NAMES.includes(name));
  if (unknown.length > 0)
    throw new Error(
      `Unknown stage "${unknown.join('", "')}". The stages are: ${NAMES.join(', ')}.`,
    );
  return STAGES.filter(({ name }) => names.includes(name));
}

/**
 * @param {string[]} args
 * @returns {{ stages: import('./stages.mjs').Stage[], installsExtras: boolean, strict: boolean,
 * sampling: string, help: boolean }} `sampling` is the value of `SAMPLE_TESTS`
 * @throws Error if the arguments are invalid
 */
export function parseOptions(args) {
  const { quick, ci, all, only, strict, help } = readFlags(args);
  if (quick && (ci || all))
    throw new Error(`--quick cannot be combined with ${all ? '--all' : '--ci'}.`);
  let [tier, sampling] = [quick ? 'quick' : 'default', '1'];
  if (ci || all) [tier, sampling] = ['all', all ? '0' : 'ci'];
  const stages =
    only === undefined ? STAGES.filter(({ tiers }) => tiers.includes(tier)) : stagesNamed(only);
  return { stages, installsExtras: tier === 'all', sampling, strict, help };
}
