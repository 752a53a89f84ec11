// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { TerminalPane } from '#web/features/terminal/TerminalPane.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { screenOf, TABS_MAX } from '#web/store/terminal/terminal-tabs.ts';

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
