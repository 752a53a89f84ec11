// @vitest-environment happy-dom
import type { JSX } from 'react';
import { flushSync } from 'react-dom';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { DataView } from '#protocol/data/data-view.ts';
import { DataViews } from '#web/features/data/DataViews.tsx';
import { useSingleAction } from '#web/shared/hooks/use-single-action.ts';
import { openLivePage } from '#web/features/testing/live-page.tsx';
import { assertDefined } from '#base/assert.ts';
import { ContextMenu } from '#web/features/menus/ContextMenu.tsx';
import { showLanguage } from '#web/store/shown-language.ts';

const AUTH =
  'etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl user add ann:pw; etcdctl auth enable';
const PUTS = 'for n in 1 2 3 4; do etcdctl put k v$n; done';

function Page(): JSX.Element {
  useSingleAction();
  return (
    <>
      <DataViews />
      <ContextMenu />
    </>
  );
}

async function open(view: DataView, line: string) {
  const page = await openLivePage(<Page />);
  await page.type(line);
  flushSync(() => page.actions.showData(view));
  const submit = async (label: string, text: string): Promise<void> => {
    const { form } = await page.fill(label, text);
    flushSync(() => form?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true })));
  };
  const click = async (name: string, detail = 1): Promise<void> => {
    const button = await page.button(name);
    flushSync(() =>
      button.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, detail })),
    );
  };
  const lines = () => page.store.getState().data.runs.map((run) => run.line);
  const select = async (key: string): Promise<HTMLElement> => {
    const row = await page.eventually(() =>
      assertDefined(
        [...page.element.querySelectorAll<HTMLElement>('.key-name')].find(
          ({ textContent }) => textContent === key,
        ),
        key,
      ),
    );
    flushSync(() => row.click());
    await page.shows('Modified');
    return row;
  };
  return { ...page, submit, click, select, lines };
}

describe('the default endpoint', () => {
  it.each([
    ['play kill etcd-1; play kill etcd-3', 'etcd-2'],
    ['play kill etcd-1; play kill etcd-2', 'etcd-3'],
    ['play freeze etcd-1; play kill etcd-2', 'etcd-3'],
    ['play kill etcd-1; play kill etcd-2; play freeze etcd-3', 'etcd-3'],
  ])('is running after %s', async (faults, member) => {
    const page = await open('keys', `etcdctl put survivor 1; sleep 1; ${faults}; sleep 5`);
    expect((await page.field('Endpoint')).value).toBe(member);
    await page.shows('survivor');
  });
});

describe('a result that is shown without its command', () => {
  const changes = [
    ['Run commands as', 'ann:pw'],
    ['Run commands as', ''],
    ['Endpoint', 'etcd-2'],
  ] as const;
  async function asRoot(view: DataView) {
    const page = await open(view, `etcdctl put secret 1; ${AUTH}`);
    await page.fill('Run commands as', 'root:pw');
    await page.fill('Endpoint', 'etcd-1');
    return page;
  }

  it.each(changes)('leaves the Keys view when %s becomes "%s"', async (label, value) => {
    const page = await asRoot('keys');
    await page.fill('Read', 'linearizable');
    await page.settle();
    await page.shows('A quorum confirmed');
    await page.shows('secret');
    await page.fill(label, value);
    expect(page.element.textContent).not.toMatch(/A quorum confirmed|secret|kvs/);
    await page.shows('have not been read with the current settings');
  });

  it('takes the open key with it, and does not come back for another user', async () => {
    const page = await asRoot('keys');
    await page.fill('Read', 'linearizable');
    await page.settle();
    await page.select('secret');
    await page.click('History');
    await page.fill('Run commands as', 'ann:pw');
    expect(page.element.textContent).not.toContain('secret');
    await page.click('Leases');
    await page.click('Keys');
    expect(page.element.querySelector('.run, .key-detail-head')).toBeNull();
  });

  it('does not come back when another user reopens Keys', async () => {
    const page = await asRoot('keys');
    await page.fill('Read', 'linearizable');
    await page.settle();
    await page.fill('Run commands as', 'ann:pw');
    await page.click('Leases');
    await page.click('Keys');
    expect(page.element.textContent).not.toContain('--user=root');
  });

  it('leaves any view when the user changes, even if it arrives later', async () => {
    const page = await asRoot('leases');
    await page.submit('TTL', '60');
    await page.shows('running');
    await page.fill('Run commands as', 'ann:pw');
    await page.settle();
    expect(page.element.querySelector('.run')).toBeNull();
  });

  it.each(changes)('leaves the Transaction view when %s becomes "%s"', async (label, value) => {
    const page = await asRoot('txn');
    const result = () => page.element.querySelector('.txn-said')?.textContent;
    page.element.querySelector<HTMLButtonElement>('[type="submit"]')?.click();
    await page.settle();
    await page.eventually(() => expect(result()).toContain('All comparisons were true'));
    await page.fill(label, value);
    expect(result()).toBe('');
  });
});

describe('Revisions', () => {
  it('gives the valid range for a revision that does not exist, and stays where it was', async () => {
    const page = await open('revisions', PUTS);
    for (const text of ['0', '999', '6', '-1', '2.5', 'abc', '1e0', '9'.repeat(30)]) {
      await page.submit('Go to', ' ３ ');
      expect(page.element.textContent).not.toContain('Choose a revision');
      await page.submit('Go to', text);
      expect(page.element.textContent).toContain('Choose a revision from 1 to 5.');
      expect(page.element.querySelector('output')?.textContent).toBe('3 of 5');
    }
  });

  it('leaves compacted revisions out of the range', async () => {
    const page = await open('revisions', `${PUTS}; etcdctl compact 4`);
    await page.submit('Go to', '2');
    await page.shows('Choose a revision from 4 to 5.');
  });

  it('shows the latest revision of a member that lacks the chosen one', async () => {
    const page = await open(
      'revisions',
      `etcdctl put a 1; sleep 1; play isolate etcd-3; sleep 5; ${PUTS}`,
    );
    await page.submit('Go to', '5');
    await page.fill('Endpoint', 'etcd-3');
    expect(page.element.querySelector('output')?.textContent).toBe('2 of 2');
    await page.shows('Choose a revision from 1 to 2.');
  });

  it('leads to the history of a deleted key, which restores it once', async () => {
    const page = await open('revisions', `${PUTS}; etcdctl del k`);
    await page.click('History of k');
    await page.click('Restore the value from revision 3');
    await page.settle();
    await page.click('Restore the value from revision 3', 2);
    expect(page.lines()).toEqual([expect.stringMatching(/put k v2$/)]);
    await page.shows('version 1 · created · now');
    await page.click('Revisions');
    await page.click('Keys');
    expect(page.element.querySelector('.key-detail-head')).toBeNull();
  });
});

it('states the limit of Restore, and shows the short value after a large one whole', async () => {
  const page = await open('revisions', 'etcdctl put k "$(seq 20000)"; etcdctl put k short');
  await page.click('History of k');
  await page.shows('Values larger than 64 KiB cannot be restored here.');
  const [short, large] = page.element.querySelectorAll('ol > li');
  expect(short?.querySelector('ins')?.textContent).toBe('added short');
  expect(short?.textContent).toContain('The previous value is too large');
  expect(large?.querySelector('ins')?.textContent).toMatch(/…$/);
});

it('grants one lease for two presses, and another once the first is done', async () => {
  const page = await open('leases', 'etcdctl lease grant 600');
  await page.shows('600');
  await page.click('▸ Grant a lease');
  await page.submit('TTL', '60');
  await page.submit('TTL', '60');
  expect(page.lines()).toHaveLength(1);
  await page.settle();
  await page.submit('TTL', '60');
  expect(page.lines()).toHaveLength(2);
});

it('does not compact to the latest revision because of a typo', async () => {
  const page = await open('storage', PUTS);
  await page.submit('up to revision', '2x');
  await page.settle();
  expect(page.store.getState().data.runs.map(({ output }) => output.code === 0)).toEqual([false]);
});

it('shows the password only in its own field', async () => {
  const page = await open('leases', `etcdctl lease grant 600; ${AUTH}`);
  await page.fill('Run commands as', 'root:pw');
  await page.click('▸ Grant a lease');
  await page.submit('TTL', '60');
  await page.settle();
  for (const view of ['Leases', 'Watchers', 'Transaction', 'Storage', 'Load']) {
    await page.click(view);
    await page.shows('root:***');
    expect(page.element.textContent).not.toContain(':pw');
    expect(page.element.querySelector('[title*=":pw"]')).toBeNull();
  }
});

it('sends the commands of a key’s menu to the view’s endpoint, and shows their results', async () => {
  const page = await open('keys', 'etcdctl put k stored; sleep 1; play kill etcd-1; sleep 5');
  for (const [item, output] of [
    ['Get key: k', 'k\nstored'],
    ['Delete key: k', '1'],
  ] as const) {
    flushSync(() => page.actions.openMenu({ type: 'key', key: 'k' }, 0, 0));
    await page.click(item);
    await page.settle();
    expect(page.element.querySelector('.run-ok pre')?.textContent.trim()).toBe(output);
  }
});

it('reads a linearizable list again after the user’s own put or delete', async () => {
  const page = await open('keys', 'etcdctl put old 1');
  const names = () => [...page.element.querySelectorAll('.key-name')].map((n) => n.textContent);
  await page.fill('Read', 'linearizable');
  await page.settle();
  await page.click('New key');
  await page.submit('Key', 'new');
  await page.settle();
  expect(names()).toEqual(['new', 'old']);
  await page.select('old');
  await page.click('Delete');
  await page.settle();
  expect(names()).toEqual(['new']);
  expect(page.element.querySelector('.run-ok')?.textContent).toContain('del old');
  expect(page.lines().filter((line) => line.includes(' get '))).toHaveLength(3);
});

describe('a form that a button opens', () => {
  const SETUP = 'etcdctl put k v; etcdctl lease grant 600';
  const focused = () => document.activeElement?.closest('input, textarea') ?? undefined;
  function typeText(text: string): void {
    const field = assertDefined(focused(), 'a focused field');
    Reflect.set(Object.getPrototypeOf(field), 'value', text, field);
    flushSync(() => field.dispatchEvent(new Event('input', { bubbles: true })));
  }

  it.each([
    ['keys', 'New key'],
    ['keys', 'Edit'],
    ['leases', 'Attach a key'],
    ['leases', 'Grant a lease'],
    ['watchers', 'New watch'],
  ] as const)('in %s, %s takes the focus and keeps its text', async (view, name) => {
    const page = await open(view, SETUP);
    if (name === 'Edit') await page.select('k');
    if (view === 'leases') await page.shows('Attach a key');
    if (view === 'watchers') await page.click('▾ New watch');
    const press = (): void => {
      const buttons = [...page.element.querySelectorAll('button')];
      flushSync(() => buttons.find(({ textContent }) => textContent.endsWith(name))?.click());
    };
    press();
    typeText('42');
    press();
    press();
    expect(focused()).toHaveProperty('value', '42');
  });

  it('keeps an edit when Edit is clicked again', async () => {
    const page = await open('keys', SETUP);
    await page.select('k');
    await page.click('Edit');
    page.element.querySelector('textarea')?.focus();
    typeText('mine');
    await page.click('Edit');
    expect(page.element.querySelector('textarea')?.value).toBe('mine');
  });

  it('keeps an edit when its card is closed', async () => {
    const page = await open('keys', SETUP);
    const row = await page.select('k');
    await page.click('Edit');
    typeText('mine');
    await page.click('Close');
    flushSync(() => row.click());
    expect(page.element.querySelector('textarea')?.value).toBe('mine');
  });

  it('focuses the new row of a transaction', async () => {
    const page = await open('txn', SETUP);
    const buttons = page.element.querySelectorAll<HTMLElement>('.txn-branch .watcher-head button');
    expect(buttons).toHaveLength(3);
    for (const button of buttons) {
      flushSync(() => button.click());
      expect(focused()).toHaveProperty('value', '');
      typeText('key');
    }
  });
});

it('says in the page’s language that a member is down', async () => {
  const page = await open('keys', 'play kill etcd-1');
  await page.fill('Endpoint', 'etcd-1');
  onTestFinished(() => showLanguage('en'));
  await new Promise<void>((resolve) => showLanguage('zh', resolve));
  for (const view of ['keys', 'revisions', 'leases', 'storage', 'users', 'v2'] as const) {
    flushSync(() => page.actions.showData(view));
    await page.shows('etcd-1 没有运行');
    expect(page.element.textContent).not.toContain('is not running');
  }
});

it('does not say that a linearizable list ignores permissions', async () => {
  const page = await open('keys', AUTH);
  await page.fill('Read', 'linearizable');
  await page.shows('permissions');
  expect(page.element.textContent).not.toContain('This view looks inside');
});

it.each([
  'etcdctl watch k > f & id=$(etcdctl lease grant 2 | cut -d" " -f2); etcdctl put held/1 v --lease $id; etcdctl lease keep-alive $id',
  'etcdctl watch k | cat > f & etcdctl lock held',
  'etcdctl watch k | etcdctl elect held me',
  'while true; do etcdctl watch k; done & etcdctl lock held',
  'etcdctl lock held & while true; do etcdctl watch k; done',
  'etcdctl lock held & etcdctl lock other etcdctl watch k',
  "sh -c 'etcdctl watch k & etcdctl lock held'",
])('stops only the watch in "%s"', async (line) => {
  const page = await open('watchers', 'true');
  const now = () => page.store.getState().frame?.now ?? 0;
  const pass = (micros: number, start = now()) => page.until(() => now() > start + micros);
  page.actions.type('main', line);
  await pass(500_000);
  await page.click('Stop the watch on k (you)');
  await pass(4_000_000);
  await page.shows('No watchers');
  flushSync(() => page.actions.showData('keys'));
  await page.shows('held/');
});

describe('Load', () => {
  it.each([
    [AUTH, '--user ann:pw', 'got an error · etcdserver: permission denied'],
    [AUTH, '--user ann:pw --mix watch', 'got an error · etcdserver: permission denied'],
    [AUTH, '--user ann:wrong', 'authentication failed'],
    [AUTH, '', 'user name is empty'],
    ['play kill etcd-1', '--through etcd-1', 'could not connect to a member'],
    ['play freeze etcd-1', '--through etcd-1', 'timed out without a response'],
    ['play freeze etcd-1', '--through etcd-1; sleep 1; play kill etcd-1', 'lost the connection'],
  ])('says why requests fail after "%s" with "%s"', async (setup, flags, reason) => {
    const page = await open('load', setup);
    await page.type(`play traffic start --rate 5 ${flags}; sleep 6`);
    await page.shows(reason);
  });
});

it('revokes a role, and a permission for every kind of range', async () => {
  const ranges = ['k', '--prefix p/', 'a c', '--from-key z', "--prefix ''", "'' b", "-- $'-\\xff'"];
  const page = await open(
    'users',
    [
      'etcdctl user add ann:pw; etcdctl role add r; etcdctl user grant-role ann r',
      ...ranges.map((range) => `etcdctl role grant-permission r read ${range}`),
      'etcdctl role add root; etcdctl role grant-permission root read k',
    ].join('; '),
  );
  const buttons = () => page.element.querySelectorAll<HTMLElement>('[aria-label^="Revoke"]');
  for (let left = ranges.length + 2; left > 0; left--) {
    await page.eventually(() => expect(buttons()).toHaveLength(left));
    buttons()[0]?.click();
    await page.settle();
    await page.until(() => true);
  }
  await page.shows('no role');
  await page.shows('no permissions yet');
});
