import { describe, expect, it } from 'vitest';
import { frontPanelOf, isPanelOpen, layoutOf, stepOf } from '#web/store/navigation/layout.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

function setUp() {
  const { store, actions, stored } = testPlayground();
  const open = () =>
    (['log', 'client', 'terminal', 'details'] as const).filter((panel) =>
      isPanelOpen(store.getState(), panel),
    );
  return { store, actions, stored, open };
}

describe('the playground layout', () => {
  it('shows the log, the client and the events on a first visit', () => {
    const { store, open } = setUp();
    expect(layoutOf(store.getState())).toBe('playground');
    expect(open()).toEqual(['log', 'client', 'details']);
  });

  it('shows the terminal in place of the client', () => {
    const { actions, open } = setUp();
    actions.showTab('terminal');
    expect(open()).toEqual(['log', 'terminal', 'details']);
    actions.showTab('client');
    expect(open()).toEqual(['log', 'client', 'details']);
  });

  it('keeps the preferences of a release that had a hint row', () => {
    const { actions, stored } = setUp();
    const old = { rail: true, railTab: 'data', terminal: true, log: false, seen: ['put', 'kill'] };
    stored.set('etcd-playground', JSON.stringify(old));
    actions.setTheme('dark');
    const getItem = (name: string) => stored.get(name) ?? null;
    expect(readPreferences({ getItem, setItem: () => {}, removeItem: () => {} })).toMatchObject(
      old,
    );
  });
});

describe('the presentation layout', () => {
  it('starts with only the log and leaves the panels of the playground unchanged', () => {
    const { store, actions, open } = setUp();
    actions.showTab('terminal');
    actions.setMode('room');
    expect(open()).toEqual(['log']);
    actions.showTab('client');
    actions.showTab('why');
    expect(frontPanelOf(store.getState())).toBe('details');
    actions.setMode('page');
    expect(open()).toEqual(['log', 'terminal', 'details']);
  });

  it('has its own step size', () => {
    const { store, actions } = setUp();
    actions.setMode('room');
    actions.setStepSize('term');
    expect(stepOf(store.getState())).toBe('term');
    actions.setMode('page');
    expect(stepOf(store.getState())).toBe('event');
  });
});
