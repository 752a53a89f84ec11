/** The journeys that check stored runs on the browser's own IndexedDB. Each frame is a tab. */
import { User } from './user.ts';

type Step = (name: string) => Promise<void>;

const OUTPUT = '[aria-label="Terminal output"]';
const TIME = '[aria-label="Time"]';
const OWN_ROW = '.saved-run[aria-current="true"]';
const NAME = 'Demo';

let commands = 0;

async function openTab(path = '/etcd-playground/'): Promise<User> {
  // Painting would take most of the time.
  document.body.style.opacity = '0';
  const tab = new User();
  await tab.open(path);
  await tab.setSpeed('1');
  return tab;
}

async function reload(tab: User): Promise<void> {
  await tab.reload();
  await tab.setSpeed('1');
}

/** Presses Run or Pause, and waits for the other one to appear. */
async function pressTime(tab: User, name: 'Run' | 'Pause'): Promise<void> {
  await tab.pressIn(TIME, '', name);
  await tab.buttonIn(TIME, '', name === 'Run' ? 'Pause' : 'Run');
}

async function type(tab: User, line: string): Promise<void> {
  if (!tab.has(OUTPUT)) await tab.press('Terminal');
  await tab.type(line);
}

/** Runs a command, and returns the moment that the page shows its success. */
async function run(tab: User, line: string): Promise<void> {
  const number = ++commands;
  await type(tab, `${line} && echo done-$((${number})).`);
  await tab.atOnce(OUTPUT, new RegExp(`done-${number}\\.`));
}

const put = (tab: User, key: string): Promise<void> => run(tab, `etcdctl put ${key} 1`);

async function keysOf(tab: User): Promise<readonly string[]> {
  const number = ++commands;
  await type(tab, `echo keys-$((${number})): $(etcdctl get --prefix k --keys-only).`);
  const line = await tab.reads(OUTPUT, new RegExp(`keys-${number}:[^.]*\\.`));
  return line.match(/\bk\d+/g) ?? [];
}

async function expectKeys(tab: User, expected: string): Promise<void> {
  const keys = (await keysOf(tab)).join(' ');
  if (keys !== expected) throw new Error(`expected "${expected}", found "${keys}". ${tab.notices}`);
}

async function nameRun(tab: User): Promise<void> {
  await tab.press('Runs');
  await tab.enter(await tab.find(`${OWN_ROW} input`), NAME);
  await tab.reads(OWN_ROW, new RegExp(NAME));
}

/** Checks that a further tab leaves the open run alone. */
async function expectSeparateRun(): Promise<void> {
  const tab = await openTab();
  await tab.reads('.notice', /open in another tab/);
  await put(tab, 'k9');
  tab.close();
}

/**
 * Each scope stands for a computer. Deleting a database instead can hang, because WebKit keeps the
 * connection of a worker that ends during a transaction (bug 324094).
 */
async function restoreBackup(): Promise<void> {
  let tab = await openTab('/etcd-playground/?scope=home');
  await put(tab, 'k1');
  await nameRun(tab);
  const backup = await tab.download('Save named runs');
  tab.close();
  tab = await openTab('/etcd-playground/?scope=school');
  await tab.press('Runs');
  await tab.upload('dialog input[type=file]', backup);
  await tab.reads('.saved-run', new RegExp(NAME));
  await tab.pressIn('.saved-run', NAME, 'Open');
  await tab.until('the restored run', () => tab.title.includes(NAME));
  await tab.setSpeed('1');
  await pressTime(tab, 'Run');
  await expectKeys(tab, 'k1');
  tab.close();
}

export async function storage(step: Step): Promise<void> {
  await restoreBackup();
  await step('a backup');

  let tab = await openTab();
  await put(tab, 'k1');
  await reload(tab);
  await put(tab, 'k2');
  tab.close();
  tab = await openTab();
  await expectKeys(tab, 'k1 k2');
  await step('a reload and a closed tab, each right after a put');

  await expectSeparateRun();
  await step('a second tab');
}

export async function plainHttp(step: Step): Promise<void> {
  if (isSecureContext) throw new Error('the page is in a secure context');
  const silent = await openTab('/silent/');
  await put(silent, 'k1');
  // A playing tab would notice the takeover with its next position, before it has changed anything.
  await pressTime(silent, 'Pause');
  const taker = await openTab();
  await pressTime(taker, 'Run');
  await put(taker, 'k2');
  await pressTime(taker, 'Pause');
  await type(silent, 'etcdctl put k3 1');
  await silent.reads('.notice', /continues with an unnamed copy/);
  silent.close();
  await step('a takeover');

  await reload(taker);
  await pressTime(taker, 'Run');
  await expectKeys(taker, 'k1 k2');
  await step('a reload');
  await expectSeparateRun();
  await step('a further tab');
}

/** Puts large values until the page warns, and checks that a reload has all the earlier ones. */
async function overflow(valueBytes: number): Promise<number> {
  const tab = await openTab();
  await put(tab, 'k0');
  await nameRun(tab);
  await tab.press('Close');
  const saved: string[] = [];
  for (let key = 'k0'; !/storage is/.test(tab.notices);) {
    saved.push(key);
    key = `k${saved.length}`;
    await run(tab, `head -c ${valueBytes} /dev/urandom | base64 | etcdctl put ${key} && sleep 1`);
  }
  if (!/storage is full/.test(tab.notices)) throw new Error(tab.notices);
  await reload(tab);
  if (/cannot be read|rebuilt/.test(tab.notices)) throw new Error(tab.notices);
  const keys = await keysOf(tab);
  if (!tab.title.includes(NAME) || saved.some((key) => !keys.includes(key)))
    throw new Error(`"${tab.title}" has ${keys.join()}, but ${saved.join()} were saved`);
  return saved.length;
}

export async function fullDisk(step: Step): Promise<void> {
  const n = Number(new URLSearchParams(location.search).get('overflow'));
  // Each size makes a different record cross the limit.
  const saved = await overflow(358_000 + 8000 * n);
  if (n === 0 && saved < 2) throw new Error('the disk had no room for one large value');
  await step(`overflow ${n + 1} kept ${saved} keys`);
}
