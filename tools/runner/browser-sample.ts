/** A Playwright reporter that samples each file of browser tests for `npm test -- --ci`. */
import { resolve } from 'node:path';
import type { Reporter, Suite, TestCase, TestRun } from '@playwright/test/reporter';
import { IS_CI_RUN } from '#base/testing/sampling.ts';
import { MAIN_BROWSER_TESTS } from './stages.mjs';

const isSecondary = ({ tags }: TestCase): boolean => tags.includes('@full');

const isMain = (test: TestCase): boolean =>
  !isSecondary(test) &&
  MAIN_BROWSER_TESTS.some((path) => test.location.file.startsWith(resolve(path)));

export default class BrowserSample implements Reporter {
  preprocess({ suite, testRun }: { suite: Suite; testRun: TestRun }): Promise<void> {
    // `--only browser` runs the whole stage.
    if (!IS_CI_RUN) return Promise.resolve();
    for (const file of suite.suites.flatMap((project) => project.suites)) {
      const tests = file.allTests();
      const tagged = tests.filter(({ tags }) => tags.includes('@ci'));
      const sample = tagged.length > 0 ? tagged : [tests.find((test) => !isSecondary(test))];
      for (const test of tests)
        if (!sample.includes(test) && !isMain(test))
          testRun.skip(test, 'most browser tests run only with --all');
    }
    return Promise.resolve();
  }
}
