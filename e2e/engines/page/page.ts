/**
 * The main user journey, shared by all engines. This page loads the site in a same-origin iframe,
 * performs a new user's first actions and posts the results. It needs no browser automation, so it
 * runs in any browser that can open a URL.
 */
import { User } from './visitor.ts';
import type { Told } from '../journey-server.ts';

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
const visitor = new User();

async function tell(told: Told): Promise<void> {
  await fetch(`./told${location.search}`, { method: 'POST', body: JSON.stringify(told) });
}

const step = (name: string, millis?: number): Promise<void> => tell({ type: 'step', name, millis });

async function faults(): Promise<void> {
  // Follow the hints, which appear only after any notice and the course invitation are dismissed.
  if (visitor.notices !== '') await visitor.press('Dismiss');
  await visitor.press('Not now');
  await visitor.press('Put a key');
  await visitor.reads('[aria-label="Answers"]', /OK/);
  await step('put');
  await visitor.press('Show the logs');
  const first = await visitor.leader();
  await visitor.press(`Kill ${first.name}`);
  const second = await visitor.leader(first.term);
  await step('another leader after a kill');
  await visitor.press(`Restart ${first.name}`);
  await visitor.member(first.name, /follower, term \d+, up/);
  await visitor.press('Cut the network');
  await visitor.choose(second.name);
  await visitor.press('Cut here');
  await visitor.leader(second.term);
  await step('another leader after a cut');
  await visitor.press('Heal');
  await visitor.member(second.name, /follower, term \d+, up/);
  await step('healed');
}

async function terminal(): Promise<void> {
  await visitor.press('Terminal');
  await visitor.type('etcdctl get foo');
  await visitor.reads('[aria-label="Terminal output"]', /^bar$/m);
  await step('terminal');
}

/**
 * Checks crowded layouts (log, request form and a notice), since engines render the same CSS
 * differently.
 */
async function layouts(): Promise<void> {
  await visitor.press('Terminal');
  await visitor.reads('.notice', BACK);
  await visitor.reads('.request-form', /Send/);
  await visitor.reads('.log-card', /Log/);
  for (const [width, height] of SIZES) await visitor.fits(width, height);
  await step('layouts');
}

async function link(run: string): Promise<void> {
  await visitor.press('Share');
  const { value } = await visitor.field('A link');
  await visitor.open(value);
  await visitor.reads('.run-summary', new RegExp(`^${run}$`));
  await step('link');
}

const BACK = /You are back where you were/;
/**
 * On a busy machine the database may time out, and the page reports that it is running without it.
 * The stored data is available again on the next load.
 */
const UNANSWERED = /cluster lives in memory/;

const isBack = async (): Promise<boolean> =>
  BACK.test(await visitor.reads('.notice', new RegExp(`${BACK.source}|${UNANSWERED.source}`)));

async function comesBack(): Promise<void> {
  if (await isBack()) return;
  await step('the database did not answer');
  await visitor.reload();
  if (!(await isBack())) throw new Error('the database stays locked');
}

/** Checks that a reload restores the same run. */
async function stored(run: string): Promise<void> {
  await visitor.open();
  await comesBack();
  await visitor.reload();
  await comesBack();
  await visitor.reads('.run-summary', new RegExp(`^${run}$`));
  await step('reload');
}

/**
 * Checks that the site has a leader, time advances, and it does not mistake another tab for the
 * cluster's owner.
 */
async function lives(): Promise<void> {
  await visitor.arrive();
  const { seconds } = visitor;
  await visitor.until('time to pass', () => visitor.seconds > seconds);
  if (/Another tab/.test(visitor.notices)) throw new Error(visitor.notices);
}

async function go(): Promise<void> {
  await step('begun');
  await step('first leader', await visitor.open());
  const run = await visitor.reads('.run-summary', /.+/);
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
  await visitor.open();
  await lives();
  await step('opened again in the same tab');
  history.back();
}

async function comeBack(kept: boolean): Promise<void> {
  if (!kept) await visitor.open();
  await lives();
  await step(
    kept ? 'back on a page that the browser had kept' : 'back on a page that the browser made anew',
  );
  await tell({ type: 'done' });
}

function attempt(part: () => Promise<void>): void {
  part().catch((error: unknown) =>
    tell({ type: 'failed', message: error instanceof Error ? error.message : String(error) }),
  );
}

addEventListener('pageshow', ({ persisted }) => {
  if (parameters.has('elsewhere')) attempt(elsewhere);
  else if (sessionStorage.getItem(LEFT) === null) attempt(go);
  else attempt(() => comeBack(persisted));
});
