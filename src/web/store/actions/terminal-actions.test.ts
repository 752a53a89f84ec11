/** Tests for terminal state and actions. */
import { describe, expect, it } from 'vitest';
import {
  BLOCK_LINES,
  EMPTY_TERMINAL,
  linesOf,
  searchInputHistory,
  TERMINAL_LINES_MAX,
  transcriptText,
  withOutput,
} from '#web/store/terminal/terminal-history.ts';
import { screenOf, TABS_MAX } from '#web/store/terminal/terminal-tabs.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

describe('terminal actions', () => {
  it('runs a command, forwards input while it runs, and is idle after it exits', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.type('main', 'etcdctl watch a');
    actions.type('main', 'x');
    expect(sent).toEqual(['execute main etcdctl watch a', 'input main x\n false']);
    actions.receive(update({ terminal: [{ type: 'exit', terminal: 'main', code: 130 }] }));
    expect(screenOf(store.getState().terminals, 'main').busy).toBe(false);
  });

  it('says that no tab is free instead of typing into a running command', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    for (let tab = 1; tab < TABS_MAX; tab++) actions.openInTerminal('etcdctl watch a');
    const { terminals, lastCommand } = store.getState();
    actions.openInTerminal('etcdctl lease keep-alive 1');
    actions.openInTerminal('etcdctl lease keep-alive 1');
    expect(sent).toHaveLength(TABS_MAX - 1);
    expect(store.getState()).toMatchObject({
      terminals,
      lastCommand,
      notices: [{ notice: { type: 'no-free-terminal' } }],
    });
    actions.closeTerminal('terminal-2');
    expect(store.getState().notices).toEqual([]);
    actions.openInTerminal('etcdctl lease keep-alive 1');
    expect(sent.at(-1)).toBe('execute terminal-9 etcdctl lease keep-alive 1');
  });

  it('runs a palette command in a new tab while the main terminal is busy', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.openTerminal();
    actions.runInTerminal('etcdctl watch a');
    expect(store.getState().terminals.active).toBe('main');
    actions.runInTerminal('etcdctl member list');
    expect(sent).toEqual([
      'execute main etcdctl watch a',
      'execute terminal-3 etcdctl member list',
    ]);
  });

  it('sends a blank line only if it continues a command', () => {
    const { actions, sent } = testPlayground();
    actions.receive(update());
    actions.type('main', '');
    actions.type('main', 'etcdctl txn <<EOF');
    actions.receive(update({ terminal: [{ type: 'more', terminal: 'main' }] }));
    actions.type('main', '');
    expect(sent).toEqual(['execute main etcdctl txn <<EOF', 'execute main ']);
  });

  it('keeps a password out of the scrollback and the history', () => {
    const { actions, store, sent } = testPlayground();
    actions.receive(update());
    actions.type('main', 'etcdctl user add ann');
    actions.receive(
      update({
        terminal: [
          { type: 'output', terminal: 'main', stderr: false, text: 'Password of ann: ' },
          { type: 'echo', terminal: 'main', isOff: true },
        ],
      }),
    );
    actions.type('main', 'secret');
    expect(sent.at(-1)).toContain('secret');
    expect(JSON.stringify(store.getState().terminals)).not.toContain('secret');
    actions.receive(
      update({ terminal: [{ type: 'note', terminal: 'main', note: { id: 'files-full' } }] }),
    );
    actions.type('main', 'secret');
    expect(JSON.stringify(store.getState().terminals)).not.toContain('secret');
  });

  it('joins output that arrives in chunks', () => {
    const state = withOutput(
      withOutput(withOutput(EMPTY_TERMINAL, 'he', false), 'llo\nwor', false),
      'ld\n',
      false,
    );
    expect(linesOf(state).map((line) => line.text)).toEqual(['hello', 'world']);
  });

  it('limits the scrollback length', () => {
    const state = withOutput(EMPTY_TERMINAL, 'x\n'.repeat(TERMINAL_LINES_MAX + 50), false);
    expect(linesOf(state).length).toBeLessThanOrEqual(TERMINAL_LINES_MAX);
    expect(linesOf(state).length).toBeGreaterThan(TERMINAL_LINES_MAX - BLOCK_LINES);
  });

  it('changes only the last block when a line is added', () => {
    const before = withOutput(EMPTY_TERMINAL, 'x\n'.repeat(5 * BLOCK_LINES + 7), false);
    const after = withOutput(before, 'y\n', false);
    expect(after.blocks.slice(0, -1).every((block, i) => block === before.blocks[i])).toBe(true);
    expect(linesOf(after).map((line) => line.id)).toEqual(
      [...Array(5 * BLOCK_LINES + 8).keys()].map((i) => i + 1),
    );
  });

  it('keeps a separate screen for each tab', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.openTerminal();
    actions.receive(update());
    const { active } = store.getState().terminals;
    expect(active).toBe('terminal-2');
    actions.type(active, 'etcdctl watch a');
    actions.receive(
      update({ terminal: [{ type: 'output', terminal: active, stderr: false, text: 'PUT\n' }] }),
    );
    expect(transcriptText(screenOf(store.getState().terminals, active))).toBe(
      'etcd-1 $ etcdctl watch a\nPUT',
    );
    expect(transcriptText(screenOf(store.getState().terminals, 'main'))).toBe('');
    actions.closeTerminal(active);
    expect(sent).toEqual(['execute terminal-2 etcdctl watch a', 'interrupt terminal-2']);
    actions.closeTerminal('main');
    expect(store.getState().terminals.tabs.map((tab) => tab.name)).toEqual(['main']);
  });

  it('searches history from newest to oldest', () => {
    const typed = ['etcdctl put a 1', 'play kill leader', 'etcdctl put b 2'];
    expect(searchInputHistory(typed, 'put', 0)).toBe('etcdctl put b 2');
    expect(searchInputHistory(typed, 'put', 1)).toBe('etcdctl put a 1');
    expect(searchInputHistory(typed, 'put', 2)).toBeUndefined();
    expect(searchInputHistory(typed, '', 0)).toBeUndefined();
  });

  it("sets needsTime when a click's command is waiting, and clears it on play", () => {
    const { store, actions } = testPlayground();
    actions.receive(
      update({
        frame: frame({ playing: false }),
        terminal: [{ type: 'needs-time', terminal: 'page' }],
      }),
    );
    expect(store.getState().needsTime).toBe(true);
    actions.receive(update({ frame: frame({ playing: true }) }));
    expect(store.getState().needsTime).toBe(false);
  });
});
