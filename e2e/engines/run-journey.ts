/** Runs the user journey in a browser, and tells the browser's failures from the site's. */
import type { JourneyReport, JourneyServer } from './journey-server.ts';
import type { RunningBrowser } from './open-browser.ts';

/** Wall ms without a report. These only catch hangs: the page gives up a wait after a minute. */
const LIMITS = { startMillis: 90_000, stepMillis: 180_000 };

const MAX_FAILED_STARTS = 3;

interface Journey {
  readonly server: Pick<JourneyServer, 'begin'>;
  readonly open: (address: string) => Promise<RunningBrowser>;
  readonly log: (line: string) => void;
  /** Called with the reason whenever the browser is launched again. */
  readonly onRelaunch: (reason: string) => void;
  readonly limits?: typeof LIMITS;
}

type Ending =
  | Exclude<JourneyReport, { readonly type: 'step' }>
  | { readonly type: 'not-started' }
  | { readonly type: 'silent' | 'crashed'; readonly lastStep: string };

async function attempt({ server, open, log, limits = LIMITS }: Journey): Promise<Ending> {
  const { promise: ended, resolve: end } = Promise.withResolvers<Ending>();
  let timer = setTimeout(() => end({ type: 'not-started' }), limits.startMillis);
  const address = server.begin((report) => {
    clearTimeout(timer);
    if (report.type !== 'step') return end(report);
    log(report.millis === undefined ? report.name : `${report.name} after ${report.millis} ms`);
    timer = setTimeout(() => end({ type: 'silent', lastStep: report.name }), limits.stepMillis);
  });
  const browser = await open(address).catch((error: unknown) => {
    log(error instanceof Error ? error.message : String(error));
    return undefined;
  });
  try {
    if (browser === undefined) return { type: 'not-started' };
    const ending = await ended;
    if (ending.type !== 'silent') return ending;
    return browser.hasCrashed?.() === true ? { ...ending, type: 'crashed' } : ending;
  } finally {
    await browser?.close();
    clearTimeout(timer);
  }
}

/**
 * Resolves once the browser has completed the whole journey. A browser that does not start is
 * launched again, and so is one that crashes, because WebKitGTK 2.50 does on rare occasions.
 * @throws Error if a step fails, the page hangs, or the browser crashes twice
 */
export async function runJourney(journey: Journey): Promise<void> {
  let failedStarts = 0;
  let hasCrashed = false;
  for (;;) {
    const ending = await attempt(journey);
    switch (ending.type) {
      case 'done':
        return;
      case 'failed':
        throw new Error(ending.message);
      case 'silent':
        throw new Error(`The page stopped responding after the step "${ending.lastStep}".`);
      case 'crashed':
        if (hasCrashed)
          throw new Error(`The browser crashed again, after the step "${ending.lastStep}".`);
        hasCrashed = true;
        journey.onRelaunch(`crashed after the step "${ending.lastStep}"`);
        break;
      case 'not-started':
        if (++failedStarts === MAX_FAILED_STARTS)
          throw new Error(`The browser failed to start ${failedStarts} times.`);
        journey.onRelaunch('did not start');
    }
  }
}
