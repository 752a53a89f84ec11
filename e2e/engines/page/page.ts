/**
 * The main journey, the same in every engine, on a page of the site's own origin: it has the site in a frame, does what
 * a visitor does in the first minutes, and posts how it went. Nothing of the browser is driven from outside, so any
 * browser can be held to it that opens an address.
 */
import { User } from './visitor.ts';
import type { Told } from '../journey-server.ts';

/** What was on the first page when it was left; kept for when the browser builds it anew. */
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
  // The hints lead through this; they come after what is told, and after the invitation to the course.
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

/** Engines lay the same rules out differently: the crowded windows, with log, request form and a notice. */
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
 * On a busy machine a database may not answer in time, and the page says that it goes on without it; what is stored is
 * there with the next start.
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

/** A reload leads to the same run. */
async function stored(run: string): Promise<void> {
  await visitor.open();
  await comesBack();
  await visitor.reload();
  await comesBack();
  await visitor.reads('.run-summary', new RegExp(`^${run}$`));
  await step('reload');
}

/** The site lives: it has a leader, its time passes, and it takes no other tab for the owner of its cluster. */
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

/** The visitor opened the site again in the same tab, and then goes back. */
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
