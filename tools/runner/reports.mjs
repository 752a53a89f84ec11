/**
 * Reduces the reports of Vitest and Playwright to counts, failures and the reasons for skipped
 * tests.
 */

/** @typedef {{ name: string, message: string }} Failure */
/**
 * @typedef {object} Count
 * @property {number} passed
 * @property {Failure[]} failures
 * @property {string[]} skips one reason per skipped test
 * @property {string[]} notices messages that tests address to the user
 */

const NO_REASON = 'no reason given';
const EXTERNAL_TESTS = 'outside of any test';

/**
 * Reads the output of `vitest-reporter.mjs`. A file that does not load counts as a failure.
 * @returns {Count}
 */
export function vitestReport({ modules, errors }) {
  const tests = modules.flatMap((module) =>
    module.tests.map((test) => ({ ...test, name: `${module.file}: ${test.name}` })),
  );
  const withState = (...states) => tests.filter(({ state }) => states.includes(state));
  return {
    passed: withState('passed').length,
    failures: [
      ...modules.flatMap((module) =>
        module.errors.map((message) => ({ name: module.file, message })),
      ),
      // A test is still pending if its worker died.
      ...withState('failed', 'pending').map((test) => ({
        name: test.name,
        message: test.errors.join('\n') || 'It did not finish.',
      })),
      ...errors.map((message) => ({ name: EXTERNAL_TESTS, message })),
    ],
    skips: withState('skipped').map(({ note }) => note ?? NO_REASON),
    notices: [],
  };
}

const specsOf = (suite) => [...(suite.specs ?? []), ...(suite.suites ?? []).flatMap(specsOf)];
const annotationsOf = ({ annotations = [] }, type) =>
  annotations.filter((each) => each.type === type).map((each) => each.description);

/**
 * Reads Playwright's JSON report. A test that passed only on a retry counts as a failure. @returns
 * {Count}
 */
export function playwrightReport({ errors, suites }) {
  const tests = suites
    .flatMap(specsOf)
    .flatMap((spec) =>
      spec.tests.map((test) => ({ ...test, name: `${spec.file}:${spec.line}: ${spec.title}` })),
    );
  const withStatus = (...statuses) => tests.filter(({ status }) => statuses.includes(status));
  const messageOf = (test) =>
    test.results.flatMap((result) => result.errors.map(({ message }) => message)).join('\n');
  return {
    passed: withStatus('expected').length,
    failures: [
      ...withStatus('unexpected', 'flaky').map((test) => ({
        name: test.name,
        message: messageOf(test) || 'It failed without a message.',
      })),
      ...errors.map(({ message }) => ({ name: EXTERNAL_TESTS, message })),
    ],
    skips: withStatus('skipped').map((test) => annotationsOf(test, 'skip')[0] ?? NO_REASON),
    notices: [...new Set(tests.flatMap((test) => annotationsOf(test, 'notice')))],
  };
}

/**
 * Counts a stage without tests as one. Its script prints `skipped: REASON` for each part that it
 * leaves out.
 * @returns {Count}
 */
export function scriptReport(log) {
  return {
    passed: 1,
    failures: [],
    skips: Array.from(log.matchAll(/^skipped: (.*?)\r?$/gm), ([, reason]) => reason),
    notices: [],
  };
}

/**
 * Turns skipped tests into failures for `--strict`. Tests of third-party data are exempt, because
 * that data is not in the repository and cannot be installed. So are programs from conda-forge,
 * because `npm test` does not install micromamba, and tests that need `--all`.
 * @param {Count} count
 * @returns {Count}
 */
export function forbidSkips(count) {
  const isAllowed = (reason) =>
    ['../shared', 'conda-forge', 'only with --all'].some((text) => reason.includes(text));
  const required = count.skips.filter((reason) => !isAllowed(reason));
  return {
    ...count,
    failures: [
      ...count.failures,
      ...[...new Set(required)].map((message) => ({
        name: 'a required test was skipped',
        message,
      })),
    ],
    skips: count.skips.filter(isAllowed),
  };
}
