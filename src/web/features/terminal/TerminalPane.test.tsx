// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { WAIT_FOR_LEADER } from '#base/text/wait-for-leader.ts';
import { TerminalPane } from '#web/features/terminal/TerminalPane.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { screenOf, TABS_MAX, withClick } from '#web/store/terminal/terminal-tabs.ts';

async function open() {
  const page = await openLivePage(<TerminalPane name="main" title={undefined} focused />);
  const input = await page.field('Command line');
  const screen = (name = 'main') => screenOf(page.store.getState().terminals, name);
  const press = (key: string): void => {
    flushSync(() => input.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
  };
  const enter = async (): Promise<string> => {
    page.actions.clearTerminal('main');
    press('Enter');
    await page.until(() => !screen().busy);
    return outputText(screen());
  };
  return { ...page, input, screen, press, enter };
}

it.each([
  ['cat <<EOF\na\n\na\na\nEOF', 'cat <<EOF↵a↵↵a↵a↵EOF', 'a\n\na\na'],
  ['for n in 1 2\ndo echo $n\ndone', 'for n in 1 2↵do echo $n↵done', '1\n2'],
  ["echo 'a\nb'", "echo 'a↵b'", 'a\nb'],
  ['echo a \\\n  b \\\n  c', 'echo a b c', 'a b c'],
  ['echo a |\ncat', 'echo a |↵cat', 'a'],
])('recalls %j whole, and runs it again', async (command, shown, output) => {
  const page = await open();
  await page.type('echo first');
  for (const line of command.split('\n')) await page.type(line);
  page.press('ArrowUp');
  expect(page.input.value).toBe(shown);
  expect(await page.enter()).toBe(output);
  page.press('ArrowUp');
  page.press('ArrowUp');
  expect(page.input.value).toBe('echo first');
});

it('joins lines that were typed ahead', async () => {
  const page = await open();
  for (const line of ['sleep 1', 'cat <<EOF', 'a', 'EOF', 'echo last'])
    page.actions.type('main', line);
  await page.until(() => outputText(page.screen()).includes('last'));
  expect(page.screen().typed).toEqual(['sleep 1', 'cat <<EOF\na\nEOF', 'echo last']);
});

it('keeps the line breaks of a recalled command while it is edited', async () => {
  const page = await open();
  await page.type('cat <<EOF\nold\nEOF');
  page.press('ArrowUp');
  await page.fill('Command line', 'cat <<EOF↵n↵w↵EOF');
  const clipboardData = new DataTransfer();
  clipboardData.setData('text', 'pasted\nlines');
  if (page.input instanceof HTMLInputElement) page.input.setSelectionRange(10, 10);
  flushSync(() =>
    page.input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true })),
  );
  expect(await page.enter()).toBe('pasted\nlinesn↵w');
});

it('reuses the idle tab of a watch, unless the user has typed in it', async () => {
  const { actions, store, screen, until } = await open();
  const watch = async (): Promise<string> => {
    actions.openInTerminal('etcdctl watch a');
    const { active } = store.getState().terminals;
    await until(() => screen(active).busy);
    actions.interrupt(active);
    await until(() => !screen(active).busy);
    return active;
  };
  actions.openTerminal();
  for (let use = 0; use < TABS_MAX; use++) expect(await watch()).toBe('terminal-3');
  actions.type('terminal-3', 'export ETCDCTL_ENDPOINTS=127.0.0.1:2479');
  await until(() => !screen('terminal-3').busy);
  expect(await watch()).toBe('terminal-4');
  actions.editLine('terminal-4', (line) => ({ ...line, text: 'unsent' }));
  expect(await watch()).toBe('terminal-5');
});

it.each([
  ['etcdctl user add ann', 2],
  ['etcdctl user passwd ann', 2],
  ['etcdctl --user ann get a', 1],
  ['etcdctl --user ann get a > /dev/null', 1],
  ['read -s -p "PIN? " pin', 1],
  ['stty -echo; read pin; stty echo', 1],
])('hides what is typed into %s', async (command, prompts) => {
  const page = await open();
  page.actions.type('main', command);
  for (let prompt = 0; prompt < prompts; prompt++) {
    await page.until(() => page.input.type === 'password');
    page.actions.clearTerminal('main');
    await page.fill('Command line', 'etcd');
    for (const key of ['Tab', 'ArrowUp']) page.press(key);
    await page.until(() => true);
    expect(page.input.value).toBe('etcd');
    await page.fill('Command line', 'walnut');
    page.press('Enter');
    await page.until(() => true);
  }
  await page.until(() => !page.screen().busy);
  expect(page.input.type).toBe('text');
  const { terminals, drafts } = page.store.getState();
  expect(JSON.stringify([terminals, drafts])).not.toContain('walnut');
});

it('keeps playing while etcdctl waits for a leader, before it has any state', async () => {
  const page = await open();
  await page.type(
    `play kill leader; ${WAIT_FOR_LEADER}=1 etcdctl put a 1 --endpoints=127.0.0.1:2379,127.0.0.1:2479`,
  );
  expect(outputText(page.screen())).toContain('OK');
});

it('shows the answer to a prompt that only mentions a password', async () => {
  const page = await open();
  page.actions.type('main', 'read -p "Password file: " name');
  await page.until(() => outputText(page.screen()) !== '');
  await page.type('secrets.txt');
  expect(page.element.textContent).toContain('secrets.txt');
});

it('drops a half-typed password when its prompt ends', async () => {
  const page = await open();
  page.actions.type('main', 'read -s -t 2 pin');
  await page.until(() => page.input.type === 'password');
  await page.fill('Command line', 'walnut');
  await page.until(() => !page.screen().busy);
  expect(page.input.value).toBe('');
});

it.each(['etcdctl user add ann', 'etcdctl --user ann get a'])(
  'hides the lines that are pasted into %s',
  async (command) => {
    const page = await open();
    page.actions.type('main', command);
    await page.until(() => outputText(page.screen()) !== '');
    await page.actions.paste('main', 'walnut\nwalnut\n');
    await page.until(() => !page.screen().busy);
    expect(JSON.stringify(page.screen())).not.toContain('walnut');
  },
);

it.each([
  ["etcdctl put a 'one\ntwo'", 'one\ntwo'],
  ["etcdctl put a 'one\n\ntwo'", 'one\n\ntwo'],
  ['etcdctl txn <<\'EOF\'\n\nput a "one\\ntwo"\n\n\nEOF', 'one\ntwo'],
])('stores the same value when the echo of %j is pasted', async (command, value) => {
  const { store, actions, element, shows, until, screen, type } = await open();
  store.setState(({ terminals }) => ({ terminals: withClick(terminals, command) }));
  await shows('two');
  const echo = [...element.querySelectorAll('.tline-click')]
    .map((line) => line.textContent)
    .join('\n');
  await actions.paste('main', echo);
  await until(() => outputText(screen()).includes('OK') || screen().goesOn);
  actions.clearTerminal('main');
  await type('etcdctl get a --print-value-only');
  expect(outputText(screen())).toBe(value);
});
