/**
 * Writes the results that `reports.mjs` reads. Vitest's own JSON reporter omits the reasons for
 * skipped tests.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** The cause comes first, because long messages are cut, and "fetch failed" alone says nothing. */
const messageOf = ({ stack, message, cause }) =>
  (cause?.message === undefined ? '' : `Cause: ${cause.message}\n`) + (stack ?? message);

const messagesOf = (errors = []) => errors.map(messageOf);

function describeModule(testModule) {
  const suites = [testModule, ...testModule.children.allSuites()];
  const { duration, collectDuration } = testModule.diagnostic();
  return {
    file: testModule.relativeModuleId,
    millis: Math.round(duration + collectDuration),
    errors: suites.flatMap((suite) => messagesOf(suite.errors())),
    tests: [...testModule.children.allTests()].map((test) => {
      const { state, note = test.meta().skipReason, errors } = test.result();
      return { name: test.fullName, state, note, errors: messagesOf(errors) };
    }),
  };
}

export default class ResultsReporter {
  #outputFile = '';

  onInit(vitest) {
    this.#outputFile = vitest.config.outputFile;
  }

  onTestRunEnd(testModules, unhandledErrors) {
    mkdirSync(dirname(this.#outputFile), { recursive: true });
    writeFileSync(
      this.#outputFile,
      JSON.stringify({
        modules: testModules.map(describeModule),
        errors: messagesOf(unhandledErrors),
      }),
    );
  }
}
