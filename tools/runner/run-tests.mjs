/** Schedules the stages of `npm test` and the installations that they wait for. */
import { ensureChromium } from '../install/chromium.mjs';
import { installExtras, planExtras } from '../install/extras.mjs';
import { thisMachine } from '../install/machine.mjs';
import { formatResult } from './output.mjs';
import { createProgress } from './progress.mjs';
import { forbidSkips } from './reports.mjs';
import { stopAllScripts } from './run-script.mjs';
import { runStage } from './run-stage.mjs';

function stopOnSignals(progress) {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => {
      progress.log(`Stopping after ${signal}…`);
      void stopAllScripts().then(() => process.exit(1));
    });
  }
}

/**
 * Starts the installations in the background, after any question to the user has been answered.
 * @returns a function that waits for a stage's programs, and resolves to the stage's additional
 * environment
 */
async function startInstalling({ stages, installsExtras }, progress) {
  const machine = { ...thisMachine, log: (message) => progress.log(message) };
  const needs = [...new Set(stages.flatMap((stage) => stage.needs ?? []))];
  const extras = installExtras(machine, installsExtras ? await planExtras(machine, needs) : []);
  const chromium = needs.includes('chromium')
    ? extras.then(() => ensureChromium(machine))
    : undefined;
  // Each stage that needs the browser reports this error.
  chromium?.catch(() => undefined);
  return async (stage) => {
    if (stage.needs !== undefined) await extras;
    if (stage.needs?.includes('chromium') === true) return { CHROMIUM_PATH: await chromium };
    return {};
  };
}

/**
 * @param {ReturnType<typeof import('./options.mjs').parseOptions>} options
 * @returns {Promise<boolean>} whether everything passed
 */
export async function runTests(options) {
  const { stages, strict, sampling } = options;
  const progress = createProgress();
  const prepare = await startInstalling(options, progress);
  stopOnSignals(progress);

  const total = { passed: 0, failed: 0 };
  async function runInOrder(priority) {
    for (const stage of stages.filter((each) => each.priority === priority)) {
      progress.update(stage.name);
      const outcome = await runStage(stage, {
        prepare: async () => ({ ...(await prepare(stage)), SAMPLE_TESTS: sampling }),
        onOutput: (text) => progress.update(stage.name, text),
      });
      const result = strict ? { ...outcome, ...forbidSkips(outcome) } : outcome;
      progress.remove(stage.name);
      progress.log(formatResult(stage.name, result));
      total.passed += result.passed;
      total.failed += result.failures.length;
    }
  }
  await Promise.all([...new Set(stages.map(({ priority }) => priority))].map(runInOrder));

  progress.log(`${total.passed} passed, ${total.failed} failed`);
  return total.failed === 0;
}
