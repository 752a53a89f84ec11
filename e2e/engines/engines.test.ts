import { ENGINES } from './browsers.ts';
import type { OpenBrowser } from './open-browser.ts';
import { openJourneyServer, type JourneyServer } from './journey-server.ts';
import { runJourney } from './run-journey.ts';
import { test } from '../support/seed.ts';

let server: JourneyServer;
test.beforeAll(async () => {
  server = await openJourneyServer();
});
test.afterAll(() => server.close());

const JOURNEYS = [
  ['main', 'election, put, kill, partition, heal, terminal, link, layouts and back navigation'],
  ['pictures', 'geometry of Present mode, a lecture, a puzzle, a small embed and a phone'],
] as const;

for (const [journey, title] of JOURNEYS) {
  for (const { name, find } of ENGINES) {
    test(`works in ${name}: ${title}`, async ({ seed }) => {
      let open: OpenBrowser | undefined;
      let missing = '';
      try {
        open = await find();
      } catch (error) {
        missing = error instanceof Error ? error.message : String(error);
      }
      test.skip(open === undefined, `no ${name}: ${missing}`);
      if (open === undefined) return;
      await runJourney({
        server: {
          ...server,
          begin: (onReport) => `${server.begin(onReport)}&seed=${seed}&${journey}`,
        },
        open,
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
