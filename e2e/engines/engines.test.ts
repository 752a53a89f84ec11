import { IS_SAMPLED } from '#base/testing/sampling.ts';
import { ENGINES } from './browsers.ts';
import type { OpenBrowser } from './open-browser.ts';
import { openJourneyServer, type JourneyServer } from './journey-server.ts';
import { runJourney } from './run-journey.ts';
import { openWebkit } from './webkit.ts';
import { PLAIN_HOST } from '../support/plain-http.ts';
import { test } from '../support/seed.ts';

let server: JourneyServer;
test.beforeAll(async () => {
  server = await openJourneyServer();
});
test.afterAll(() => server.close());

const JOURNEYS = [
  ['main', 'election, put, kill, partition, heal, terminal, link, layouts and back navigation'],
  ['pictures', 'geometry of Present mode, a lecture, a puzzle, a small embed and a phone'],
  ['storage', 'a reload, a closed tab, a second tab and a backup'],
  ['plain-http', 'a second tab and a takeover over plain HTTP'],
  ['full-disk', 'a named run that fills the disk'],
] as const;

type Journey = (typeof JOURNEYS)[number][0];

function addressOf(start: string, journey: Journey, overflow: number): string {
  const url = new URL(`${start}&${journey}`);
  if (journey === 'plain-http') url.hostname = PLAIN_HOST;
  if (journey === 'full-disk') url.searchParams.set('overflow', String(overflow));
  return url.href;
}

/** Each overflow needs an empty disk, and therefore a new profile. */
function launchCount(journey: Journey, engine: string): number {
  if (journey !== 'full-disk' || IS_SAMPLED) return 1;
  return engine === 'Firefox' ? 50 : 3;
}

for (const [journey, title] of JOURNEYS) {
  for (const { name, find } of ENGINES) {
    test(`works in ${name}: ${title}`, async ({ seed }) => {
      if (journey === 'full-disk') test.slow();
      // The browser stage covers the rest.
      const isCovered = name === 'Chromium' && journey !== 'full-disk';
      test.skip(IS_SAMPLED && isCovered, 'Chromium runs this journey only with --all');
      let open: OpenBrowser | undefined;
      let missing = '';
      try {
        open = await find();
      } catch (error) {
        missing = error instanceof Error ? error.message : String(error);
      }
      test.skip(open === undefined, `no ${name}: ${missing}`);
      if (open === undefined) return;
      const lacksQuota = journey === 'full-disk' && name === 'WebKit' && open !== openWebkit;
      test.skip(lacksQuota, "Playwright's WebKit cannot set a quota");
      // The site's offline copy would use up the quota.
      const hasQuota = journey === 'full-disk';
      const options = { hasQuota, hasServiceWorker: !hasQuota };
      for (let launch = 0; launch < launchCount(journey, name); launch++)
        await runJourney({
          server: {
            ...server,
            begin: (onReport) =>
              addressOf(`${server.begin(onReport)}&seed=${seed}`, journey, launch),
          },
          open: (address) => open(address, options),
          log: (line) => console.log(`${name}: ${line}`),
          onRelaunch: (reason) =>
            test.info().annotations.push({
              type: 'notice',
              description: `${name} ${reason} and was launched again.`,
            }),
        });
    });
  }
}
