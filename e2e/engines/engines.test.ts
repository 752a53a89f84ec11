import { test } from '@playwright/test';
import { ENGINES } from './browsers.ts';
import type { OpenBrowser } from './open-browser.ts';
import { openJourneyServer, type JourneyServer, type JourneyReport } from './journey-server.ts';

/** A browser that has not loaded the first page within this time is considered hung. */
const START_MILLIS = 90_000;

let server: JourneyServer;
test.beforeAll(async () => {
  server = await openJourneyServer();
});
test.afterAll(() => server.close());

/**
 * Runs the user journey in a browser.
 * @returns false if the browser failed to start
 */
async function runJourney(open: OpenBrowser, log: (line: string) => void): Promise<boolean> {
  let close: (() => Promise<void>) | undefined;
  let onReport = (_report: JourneyReport): void => undefined;
  const ended = new Promise<Exclude<JourneyReport, { readonly type: 'step' }> | undefined>(
    (resolve) => {
      const hung = setTimeout(() => resolve(undefined), START_MILLIS);
      onReport = (report) => {
        clearTimeout(hung);
        if (report.type !== 'step') resolve(report);
        else
          log(
            report.millis === undefined ? report.name : `${report.name} after ${report.millis} ms`,
          );
      };
    },
  );
  const address = server.begin((report) => onReport(report));
  try {
    close = await open(address).catch((error: unknown) => {
      log(error instanceof Error ? error.message : String(error));
      return undefined;
    });
    if (close === undefined) return false;
    const end = await ended;
    if (end?.type === 'failed') throw new Error(end.message);
    return end?.type === 'done';
  } finally {
    await close?.();
  }
}

test.describe('main user journey', () => {
  for (const { name, find } of ENGINES) {
    test(`works in ${name}: election, put, kill, partition, heal, terminal, link, layouts and back navigation`, async () => {
      let open: OpenBrowser | undefined;
      let missing = '';
      try {
        open = await find();
      } catch (error) {
        missing = error instanceof Error ? error.message : String(error);
      }
      test.skip(open === undefined, `no ${name}: ${missing}`);
      if (open === undefined) return;
      const log = (line: string): void => console.log(`${name}: ${line}`);
      for (let left = 3; left > 0; left--) {
        if (await runJourney(open, log)) return;
        // Retry only when the browser fails to start, which is not the site's fault. A failed
        // journey is not retried.
        test.info().annotations.push({
          type: 'notice',
          description: `${name} did not start and was launched again.`,
        });
      }
      throw new Error(`${name} hung, three times`);
    });
  }
});
