/**
 * The main user journey, shared by all engines. This page loads the site in a same-origin iframe,
 * performs a new user's first actions and posts the results. It needs no browser automation, so it
 * runs in any browser that can open a URL.
 */
import { lecture, presentMode, smallPictures } from './pictures.ts';
import { fullDisk, plainHttp, storage } from './storage.ts';
import { User } from './user.ts';
import type { JourneyReport } from '../journey-server.ts';

/**
 * sessionStorage key set on leaving the first page, so that the state survives if the browser
 * reloads it.
 */
const LEFT = 'left';

const SIZES = [
  [1024, 730],
  [1280, 600],
  [853, 400],
  [390, 844],
] as const;

const parameters = new URLSearchParams(location.search);
const user = new User();

async function postReport(report: JourneyReport): Promise<void> {
  await fetch(`./report${location.search}`, { method: 'POST', body: JSON.stringify(report) });
}

const step = (name: string, millis?: number): Promise<void> =>
  postReport({ type: 'step', name, millis });

async function faults(): Promise<void> {
  if (user.notices !== '') await user.press('Dismiss');
  await user.press('Send');
  await user.reads('[aria-label="Responses"]', /OK/);
  await step('put');
  const first = await user.leader();
  await user.press(`Kill ${first.name}`);
  const second = await user.leader(first.term);
  await step('another leader after a kill');
  await user.press(`Restart ${first.name}`);
  await user.member(first.name, /follower, term \d+, up/);
  // A restarted member serves no clients until its publish entry is committed. If the partition
  // discarded that entry, the retry would come seven seconds later, after etcdctl has given up.
  await user.logEntry(first.name, `publish ${first.name}, committed`);
  await user.reads('.log-card', /All 3 logs match/);
  await user.press('Partition the network');
  await user.press('Draw a line or choose members');
  await user.choose(second.name);
  await user.press('Split here');
  await user.leader(second.term);
  await step('another leader after a cut');
  await user.press('Repair everything');
  await user.member(second.name, /follower, term \d+, up/);
  await step('healed');
}

async function terminal(): Promise<void> {
  await user.press('Terminal');
  await user.type('etcdctl get fruit');
  await user.reads('[aria-label="Terminal output"]', /^fig$/m);
  await step('terminal');
}

/**
 * Checks crowded layouts (log, request form and a notice), since engines render the same CSS
 * differently.
 */
async function layouts(): Promise<void> {
  await user.press('Client');
  await user.reads('.notice', BACK);
  await user.reads('.request-form', /Send/);
  await user.reads('.log-card', /Raft log/);
  for (const [width, height] of SIZES) await user.fits(width, height);
  await step('layouts');
}

async function link(run: string): Promise<void> {
  await user.press('Share');
  const { value } = await user.field('Link');
  await user.open(value);
  await user.until('the same run', () => user.run === run);
  await step('link');
}

const BACK = /Your run was restored/;
/**
 * On a busy machine the database may time out, and the page reports that it is running without it.
 * The stored data is available again on the next load.
 */
const UNANSWERED = /cluster is in memory only/;

const isBack = async (): Promise<boolean> =>
  BACK.test(await user.reads('.notice', new RegExp(`${BACK.source}|${UNANSWERED.source}`)));

async function expectRestored(): Promise<void> {
  if (await isBack()) return;
  await step('the database did not answer');
  await user.reload();
  if (!(await isBack())) throw new Error('the database stays locked');
}

/** Checks that a reload restores the same run. */
async function stored(run: string): Promise<void> {
  await user.open();
  await expectRestored();
  await user.reload();
  await expectRestored();
  await user.until('the same run', () => user.run === run);
  await step('reload');
}

/**
 * Checks that the site has a leader, time advances, and it does not mistake another tab for the
 * cluster's owner.
 */
async function expectRunning(): Promise<void> {
  await user.arrive();
  const { seconds } = user;
  await user.until('time to pass', () => user.seconds > seconds);
  if (/another tab/.test(user.notices)) throw new Error(user.notices);
}

async function go(): Promise<void> {
  await step('begun');
  await step('first leader', await user.open());
  const run = await user.until('the summary of the run', () => user.run);
  await faults();
  await terminal();
  await link(run);
  await stored(run);
  await layouts();
  sessionStorage.setItem(LEFT, 'yes');
  location.assign(`./${location.search}&elsewhere`);
}

/** Reopens the site in the same tab, then navigates back. */
async function elsewhere(): Promise<void> {
  await user.open();
  await expectRunning();
  await step('opened again in the same tab');
  history.back();
}

async function restoreEarlierRun(kept: boolean): Promise<void> {
  if (!kept) await user.open();
  await expectRunning();
  await step(
    kept ? 'back on a page that the browser had kept' : 'back on a page that the browser made anew',
  );
  await postReport({ type: 'done' });
}

async function pictures(): Promise<void> {
  await step('begun');
  await smallPictures(user);
  await step('a puzzle, a small embed and a phone');
  await presentMode(user);
  await step('Present mode');
  await lecture(user);
  await postReport({ type: 'done' });
}

const whole = (journey: (report: typeof step) => Promise<void>) => async (): Promise<void> => {
  await step('begun');
  await journey(step);
  await postReport({ type: 'done' });
};

function attempt(part: () => Promise<void>): void {
  part().catch((error: unknown) =>
    postReport({ type: 'failed', message: error instanceof Error ? error.message : String(error) }),
  );
}

addEventListener('pageshow', ({ persisted }) => {
  if (parameters.has('pictures')) attempt(pictures);
  else if (parameters.has('storage')) attempt(whole(storage));
  else if (parameters.has('plain-http')) attempt(whole(plainHttp));
  else if (parameters.has('full-disk')) attempt(whole(fullDisk));
  else if (parameters.has('elsewhere')) attempt(elsewhere);
  else if (sessionStorage.getItem(LEFT) === null) attempt(go);
  else attempt(() => restoreEarlierRun(persisted));
});
