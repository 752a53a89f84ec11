/**
 * `npm test`: sets up anything that is missing, then runs the stages of a tier. A failed stage does
 * not stop the others. The last line is `N passed, M failed`, where each test counts once, and so
 * does each stage without tests.
 */
import { parseOptions, USAGE } from './runner/options.mjs';
import { ensureDependencies } from './setup.mjs';

try {
  const options = parseOptions(process.argv.slice(2));
  if (options.help) console.log(USAGE);
  else {
    ensureDependencies();
    // The runner imports packages that may have been installed just now.
    const { runTests } = await import('./runner/run-tests.mjs');
    process.exitCode = (await runTests(options)) ? 0 : 1;
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
