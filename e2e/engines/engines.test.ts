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

function addressOf(start: string, journey: (typeof JOURNEYS)[number][0], engine: string): string {
  const url = new URL(`${start}&${journey}`);
  if (journey === 'plain-http') url.hostname = PLAIN_HOST;
  if (journey === 'full-disk') {
    const all = engine === 'Firefox' ? 50 : 3;
    url.searchParams.set('overflows', String(IS_SAMPLED ? 1 : all));
  }
  return url.href;
}

for (const [journey, title] of JOURNEYS) {
  for (const { name, find } of ENGINES) {
    test(`works in ${name}: ${title}`, async ({ seed }) => {
      if (journey === 'full-disk') test.slow();
      const isOfStorage = journey !== 'main' && journey !== 'pictures';
      const isCovered = name === 'Chromium' && !isOfStorage;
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
      // The site's offline copy would use up the quota, and take over while a tab is starting.
      const options = { hasQuota: journey === 'full-disk', hasServiceWorker: !isOfStorage };
      await runJourney({
        server: {
          ...server,
          begin: (onReport) => addressOf(`${server.begin(onReport)}&seed=${seed}`, journey, name),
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
