/** Pastes into the terminal through the real clipboard. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';

const KEYS = 'etcdctl put fruit/1 plum; etcdctl put zone north';

interface Case {
  readonly name: string;
  readonly before?: string;
  readonly pastes: readonly string[];
  /** Text to wait for after the first paste. */
  readonly first?: string;
  readonly shows: RegExp;
  readonly never?: RegExp;
  readonly once?: RegExp;
}

const CASES: readonly Case[] = [
  { name: 'one line with a prompt', pastes: ['$ etcdctl get zone'], shows: /^north$/ },
  {
    name: 'one line with an en dash',
    pastes: ['etcdctl del fruit/ –prefix', 'etcdctl get zone'],
    shows: /^north$/,
  },
  { name: 'one line with curly quotes', pastes: ['etcdctl get “zone”'], shows: /^north$/ },
  {
    name: 'a comment that starts with a program name',
    pastes: ['# export the variable first\nexport ETCDCTL_API=3\netcdctl get zone'],
    shows: /^north$/,
  },
  {
    name: 'a commented-out command',
    pastes: ['etcdctl put a 1\n# etcdctl del "" --prefix\netcdctl get zone'],
    shows: /^north$/,
  },
  {
    name: 'a here-document after a prompt',
    pastes: ['$ etcdctl txn <<EOF\n\nget zone\n\n\nEOF'],
    shows: /^north$/,
  },
  {
    name: 'curly quotes inside a value',
    pastes: ['etcdctl put sign "他说“你好”"\netcdctl get sign'],
    shows: /^他说“你好”$/,
  },
  {
    name: 'a bracketed IPv4 address',
    pastes: ['etcdctl --endpoints=https://[127.0.0.1]:2379 snapshot save /opt/a.db'],
    shows: /Snapshot saved/,
  },
  {
    name: "the author's address",
    pastes: ['etcdctl --endpoints=192.0.2.10:2379 snapshot save a.db'],
    shows:
      /Snapshot saved|127\.0\.0\.1:2379|localhost:2379|play status|(omit|remove|drop|without|leave out) .?--endpoints/,
  },
  {
    name: 'an unset variable',
    pastes: ['etcdctl --endpoints=$ENDPOINTS get zone'],
    shows:
      /^north$|127\.0\.0\.1:2379|localhost:2379|play status|(omit|remove|drop|without|leave out) .?--endpoints/,
  },
  {
    name: 'three machines with one directory name',
    pastes: [
      'for i in 1 2 3; do H=http://192.0.2.$i; etcd --name m$i --data-dir store --listen-peer-urls $H:2380 --initial-advertise-peer-urls $H:2380 --listen-client-urls $H:2379 --advertise-client-urls $H:2379 --initial-cluster m1=http://192.0.2.1:2380,m2=http://192.0.2.2:2380,m3=http://192.0.2.3:2380 --log-level error & done; sleep 3; etcdctl --endpoints 192.0.2.1:2379 get a -w json',
    ],
    shows: /cluster_id|(own|different|another|separate) .{0,12}dir/,
  },
  {
    name: 'a transaction pasted into txn -i',
    pastes: ['etcdctl txn -i', 'version("zone") = "1"\n\nget zone\n\nget fruit/1\n\n'],
    shows: /^north$/,
  },
  { name: 'a lab prompt', pastes: ['controlplane $ etcdctl get zone\nzone'], shows: /^north$/ },
  {
    name: 'a root prompt before a variable',
    pastes: ['# ETCDCTL_API=3 etcdctl get zone\nzone'],
    shows: /^north$/,
  },
  {
    name: 'exec in a dead member',
    before: 'play kill etcd-3; play until leader',
    pastes: ['kubectl exec etcd-3 -- etcdctl endpoint health'],
    shows: /unhealthy|not running|stopped|at etcd-3:|--endpoints/,
  },
  { name: 'a v2 command', pastes: ['etcdctl set zone south'], shows: /v2/ },
  {
    name: 'a snapshot into a missing directory',
    pastes: ['sudo etcdctl snapshot save /root/a.db'],
    shows: /mkdir -p \/root/,
  },
  {
    name: 'a copy of the binaries',
    pastes: ['sudo cp etcd etcdutl /usr/local/bin/'],
    shows: /already installed/,
  },
  {
    name: 'a read of the unit file',
    pastes: ['cat /etc/systemd/system/etcd.service'],
    shows: /no systemd/,
  },
  {
    name: 'an explanation of a flag below a delete',
    before: 'etcdctl put fruit/1 plum; etcdctl put fruit pear',
    pastes: [
      'etcdctl del fruit\n--prefix  # also deletes every key under it',
      'etcdctl get fruit/1',
    ],
    shows: /^plum$/,
  },
  {
    name: 'a delete with a broken backslash',
    pastes: ['etcdctl del fruit \\ \n  --prefix', 'etcdctl get fruit/1'],
    shows: /^plum$/,
  },
  {
    name: 'a flag after a line that waits for Enter',
    pastes: ['etcdctl del fruit\n', ' --prefix', 'etcdctl del fruit/1\n', 'etcdctl get fruit/1'],
    shows: /^plum$/,
  },
  {
    name: 'a backup and a restore that lost their backslashes',
    pastes: [
      'etcdctl --endpoints=127.0.0.1:2379\n  --command-timeout=9s snapshot save a.db',
      'etcdctl snapshot restore a.db\n  --data-dir /opt/second-try',
    ],
    shows: /restored data in \/opt\/second-try/,
    never: /^USAGE:|default\.etcd/,
  },
  {
    name: 'a value that starts with a dash',
    before: 'etcdctl put heap -- -Xmx2g',
    pastes: ['$ etcdctl get heap --print-value-only\n-Xmx2g'],
    shows: /^-Xmx2g$/,
    never: /unknown shorthand/,
  },
  {
    name: 'a password in the middle of a paste',
    pastes: ['etcdctl user add reader\netcdctl role add staff', 'walnut', 'walnut'],
    first: 'Password of reader',
    shows: /^Role staff created/,
    never: /walnut|new terminal/,
  },
  {
    name: 'lines that need the same note',
    pastes: ['docker logs etcd-1\ndocker logs etcd-2\ndocker logs etcd-3\netcdctl get zone'],
    shows: /^north$/,
    once: /Process log/,
  },
  {
    name: 'a read between a restore and its start',
    before:
      'etcdctl snapshot save a.db; play kill all; etcdutl snapshot restore a.db --data-dir /var/lib/fresh',
    pastes: ['etcdctl get zone'],
    shows: /restored data in \/var\/lib\/fresh/,
  },
];

const inputOf = (page: Page) => page.getByRole('textbox', { name: 'Command line' });

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await inputOf(page).press('ControlOrMeta+v');
}

/** Holds back the page's calls to the worker until `act` has finished. */
async function whileWorkerWaits(page: Page, act: () => Promise<void>): Promise<void> {
  const release = await page.evaluateHandle(() => {
    const send = Reflect.get(MessagePort.prototype, 'postMessage');
    const held: (() => void)[] = [];
    MessagePort.prototype.postMessage = function (this: MessagePort, ...args: unknown[]) {
      const post = (): void => void Reflect.apply(send, this, args);
      // React schedules its work with empty messages.
      if (args[0] === null) post();
      else held.push(post);
    };
    return () => {
      MessagePort.prototype.postMessage = send;
      for (const post of held) post();
    };
  });
  await act();
  await release.evaluate((run) => run());
}

test.beforeEach(async ({ playground, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await playground.open();
  await playground.openPanel('Terminal');
});

for (const { name, before = KEYS, pastes, first, shows, never, once } of CASES)
  test(`pastes ${name}`, async ({ playground, page }) => {
    await playground.type(`${before}; clear; echo ready`);
    await expect(playground.output).toHaveText('ready');
    for (const text of pastes) {
      await paste(page, text);
      if (!text.includes('\n')) await page.keyboard.press('Enter');
      if (first !== undefined) await expect(playground.output).toContainText(first);
    }
    const responses = playground.output.locator('.tline:not(.tline-input)');
    await expect(responses.filter({ hasText: shows }).first()).toBeVisible({ timeout: 60_000 });
    const lines = playground.output.locator('.tline');
    if (never !== undefined) await expect(lines.filter({ hasText: never })).toHaveCount(0);
    if (once !== undefined) await expect(lines.filter({ hasText: once })).toHaveCount(1);
  });

test('shows a prompt in an empty run', async ({ playground, page }) => {
  await playground.type('echo first');
  await expect(playground.output.getByText('first', { exact: true })).toBeVisible();
  await paste(page, 'play new --empty');
  await page.keyboard.press('Enter');
  await expect(playground.terminal.locator('.terminal-line .prompt')).toHaveText(
    '127.0.0.1:2379 $',
  );
  await paste(page, 'echo ready');
  await page.keyboard.press('Enter');
  await expect(playground.output).toContainText('$ echo ready');
});

test('keeps pastes apart when Enter comes before the worker has read them', async ({
  playground,
  page,
}) => {
  const block = '# etcdctl member list \\\n  -w table';
  await whileWorkerWaits(page, async () => {
    await paste(page, block);
    await page.keyboard.press('Enter');
  });
  await expect(inputOf(page)).toHaveValue('etcdctl member list -w table');
  await paste(page, 'echo first');
  await expect(inputOf(page)).toHaveValue('echo first');
  await page.keyboard.press('Enter');
  await expect(playground.output.getByText('first', { exact: true })).toBeVisible();
  await expect(playground.output).not.toContainText('PEER ADDRS');
  await whileWorkerWaits(page, async () => {
    for (const text of ['$ echo one', block]) {
      await paste(page, text);
      await page.keyboard.press('Enter');
    }
    await paste(page, '$ echo one more');
  });
  await expect(playground.output.getByText('one', { exact: true })).toBeVisible();
  await expect(inputOf(page)).toHaveValue('echo one more');
});

test('shows each pasted command above its own output', async ({ playground, page }) => {
  await paste(page, '$ etcdctl put foo bar\nOK\n$ etcdctl get foo\nfoo\nold\n');
  await expect(playground.output.locator('.tline')).toHaveText([
    /\$ etcdctl put foo bar$/,
    'OK',
    /\$ etcdctl get foo$/,
    'foo',
    'bar',
  ]);
});

test('leaves a corrected line to be edited, and says what changed', async ({
  playground,
  page,
}) => {
  await inputOf(page).fill('etcdctl get ');
  await paste(page, 'a –prefix\n');
  await expect(inputOf(page)).toHaveValue('etcdctl get a --prefix');
  await expect(playground.output).toHaveText('Changed typographic dashes to hyphens.');
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.type(' ""');
  await page.keyboard.press('ArrowLeft');
  await paste(page, '$ “b”');
  await page.keyboard.type('c');
  await expect(inputOf(page)).toHaveValue('etcdctl get a --prefix "$ “b”c"');
});

test('keeps the note about skipped options in view', async ({ playground, page }) => {
  await paste(page, 'etcdctl\n  --debug del a');
  await expect(playground.output).toContainText('USAGE:');
  await expect(playground.output.getByText('end the line above').last()).toBeInViewport();
});
