/** Follows a shared run's moment, note and layout to its recipient, with real controllers. */

import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import type { BootOptions } from '#protocol/controller.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import type { ExportedRun } from '#web/store/actions/action-context.ts';
import { outgoingNote, plainNote } from '#web/store/run-note.ts';
import { DEFAULT_PREFERENCES, layoutIn } from '#web/store/saved/preferences.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const NOTE = 'PreVote is off & a=b #1, 100% <b>任期</b>'.padEnd(280, '.');
const LESSON = 'lesson: Keys\nplay new --nodes 3 --seed 7\nsee: Watch.\nplay run 1s';

async function open(
  options: Partial<BootOptions> = {},
  storage = new FakeStorage(),
  stored = new Map<string, string>(),
) {
  const tab = new TestTab(storage, {});
  const controller = createController(tab.environment);
  const { store, actions } = testPlayground({ controller, stored });
  const settle = async () => {
    // Modules load in real time, whatever the tab's clock says. A call waits for all earlier ones.
    await actions.listRuns();
    await tab.passUntil(() => false, 200_000);
  };
  actions.open({ fragment: '', scope: '', ...options });
  await tab.passUntil(() => store.getState().frame !== undefined, 5_000_000);
  await settle();
  const state = async () => {
    await settle();
    return store.getState();
  };
  const note = async () => (await state()).senderNote;
  const outgoing = async () => outgoingNote(await state());
  const reload = async (more: Partial<BootOptions> = {}) => {
    await settle();
    tab.close();
    return open({ address: store.getState().address, ...more }, storage, stored);
  };
  return { controller, store, actions, stored, state, note, outgoing, reload };
}

const fragmentOf = ({ address = '' }: ExportedRun): string =>
  address.slice(address.indexOf('#') + 1);

async function send() {
  const sender = await open();
  sender.actions.setNote(NOTE);
  const shared = await sender.actions.sharedRun(false);
  return { sender, file: shared.file, fragment: fragmentOf(shared) };
}

async function receiveAndChange() {
  const page = await open({ fragment: (await send()).fragment });
  await page.controller.bookmark(0, 'start');
  return page;
}

it('shows the note to the recipient of a link or a file, but not to its sender', async () => {
  const { sender, fragment, file } = await send();
  expect(await sender.note()).toBeUndefined();
  expect(await (await open({ fragment })).note()).toBe(NOTE);
  const page = await open();
  await page.controller.openFile('run.json', utf8(file), 'main');
  expect(await page.note()).toBe(NOTE);
});

it('stores the note with a changed run until it is dismissed', async () => {
  const page = await (await receiveAndChange()).reload();
  expect(await page.note()).toBe(NOTE);
  page.actions.dismissNote();
  expect(await (await page.reload()).note()).toBeUndefined();
});

it('keeps the note and the draft out of other runs', async () => {
  const page = await receiveAndChange();
  await page.note();
  const id = page.store.getState().address?.id ?? '';
  page.actions.setNote('Mine');
  await page.controller.newRun({});
  expect(await page.note()).toBeUndefined();
  expect(outgoingNote(page.store.getState())).toBeUndefined();
  page.actions.bringBack(id);
  expect(await page.note()).toBe(NOTE);
  expect(await page.outgoing()).toBe('Mine');
  await page.controller.openLesson('example', LESSON, 0);
  expect(await page.note()).toBeUndefined();
  expect(await page.outgoing()).toBeUndefined();
  await page.controller.leaveLesson();
  expect(await page.note()).toBe(NOTE);
});

it('keeps the note out of a run that replaces its run before that is shown', async () => {
  const page = await (await receiveAndChange()).reload({ expectsLesson: true });
  await page.controller.newRun({});
  expect(await page.note()).toBeUndefined();
});

it('passes a note on unless the user clears it', async () => {
  const { actions } = await receiveAndChange();
  expect((await actions.sharedRun(false)).address).toContain('view.note=');
  actions.setNote(' ');
  expect((await actions.sharedRun(false)).address).not.toContain('view.note=');
});

it('reduces a note to one line that a link can encode', () => {
  expect(plainNote(' a\n\tb\u202Ec 🙂\uD83D')).toBe('a b c 🙂');
});

it('refuses a link whose note is too long', async () => {
  const { controller } = await open();
  expect(await controller.openRun(`${(await send()).fragment}.`)).toMatchObject({
    where: 'view.note',
    message: 'must be a string of at most 280 characters',
  });
});

describe('the user’s own note', () => {
  it('survives a reload, and keeps its run from expiring', async () => {
    const page = await (await send()).sender.reload();
    expect([await page.outgoing(), await page.note()]).toEqual([NOTE, undefined]);
    const id = page.store.getState().address?.id ?? '';
    await page.controller.newRun({});
    const later = await page.reload();
    later.actions.bringBack(id);
    expect(await later.outgoing()).toBe(NOTE);
  });

  it.each(['Save run', 'Save named runs'])('moves by %s, and outlasts a dismissal', async (way) => {
    const { sender, file } = await send();
    await sender.actions.renameRun(sender.store.getState().address?.id ?? '', 'Demo');
    const moved = way === 'Save run' ? file : (await sender.actions.exportNamedRuns()).file;
    const page = await open();
    await page.controller.openFile('run.json', utf8(moved), 'main');
    const runs = await page.actions.listRuns();
    page.actions.bringBack(runs.find(({ origin }) => origin.type === 'file')?.id ?? '');
    expect(await page.note()).toBe(NOTE);
    page.actions.dismissNote();
    const reloaded = await page.reload();
    expect([await reloaded.outgoing(), await reloaded.note()]).toEqual([NOTE, undefined]);
  });

  it('does not store an example, and stays out of the user’s run', async () => {
    const page = await open();
    await page.controller.openLesson('example', LESSON, 0);
    await page.state();
    page.actions.setNote('Watch');
    await page.controller.goToStep(0);
    expect(await page.outgoing()).toBe('Watch');
    expect((await page.actions.listRuns())[0]?.isStored).toBe(false);
    await page.controller.leaveLesson();
    expect(await page.outgoing()).toBeUndefined();
  });
});

it('shares the moment at which the dialog opened, while time goes on', async () => {
  const { actions, state } = await open();
  actions.show('share');
  const first = await actions.sharedMoment(false);
  await state();
  actions.setNote('Who');
  expect((await state()).frame?.now).toBeGreaterThan(first.at);
  const second = await actions.sharedMoment(false);
  expect(second.address).toBe(`${first.address}&view.note=Who`);
  expect(JSON.parse(second.file)).toMatchObject({ view: { at: String(first.at) } });
  actions.show(undefined);
  actions.show('share');
  expect((await actions.sharedMoment(false)).at).toBeGreaterThan(first.at);
});

it('shares the moment of a seek that had not arrived when the dialog opened', async () => {
  const { actions, state, controller } = await open();
  await controller.pause();
  actions.seek(1000);
  actions.show('share');
  await state();
  expect((await actions.sharedMoment(false)).at).toBe(1000);
});

it('shares the moment of a link that was still opening when the dialog opened', async () => {
  const { address = '', at } = await (await open()).actions.sharedRun(false);
  const tab = new TestTab(new FakeStorage(), {});
  const { store, actions } = testPlayground({ controller: createController(tab.environment) });
  actions.open({ fragment: address.slice(address.indexOf('#') + 1), scope: '' });
  actions.show('share');
  await actions.listRuns();
  await tab.passUntil(() => store.getState().frame?.now === at, 5_000_000);
  expect((await actions.sharedMoment(false)).at).toBe(at);
});

it('exports for slides at the moment of the Share dialog, and a handout no further', async () => {
  const { actions, state } = await open();
  actions.show('share');
  const shared = await actions.sharedMoment(false);
  expect((await state()).frame?.now).toBeGreaterThan(shared.at);
  actions.exportMoment(shared, true);
  expect(actions.exportedPage().frame).toMatchObject({ now: shared.at, head: shared.at });
  actions.show(undefined);
  actions.show('export');
  expect(actions.exportedPage().frame?.now).toBeGreaterThan(shared.at);
});

describe('the sender’s layout', () => {
  const OWN = {
    ...layoutIn(DEFAULT_PREFERENCES),
    stage: 'time',
    terminal: true,
    railTab: 'data',
    log: false,
  } as const;
  const layoutOf = async (page: Awaited<ReturnType<typeof open>>) =>
    layoutIn((await page.state()).preferences);

  async function receive(fragment: string) {
    const own = await open();
    own.actions.prefer(OWN);
    await own.controller.bookmark(0, 'mine');
    const id = own.store.getState().address?.id ?? '';
    return { id, page: await own.reload({ fragment, address: undefined }) };
  }

  it.each(['', '&view.stage=ring'])(
    'wins with its defaults, in a link without "%s"',
    async (part) => {
      const { id, page } = await receive((await send()).fragment.replace(part, ''));
      expect(await layoutOf(page)).toEqual(layoutIn(DEFAULT_PREFERENCES));
      page.actions.showTab('safety');
      page.actions.setTheme('dark');
      expect(testPlayground({ stored: page.stored }).store.getState().preferences).toMatchObject({
        ...OWN,
        theme: 'dark',
      });
      page.actions.bringBack(id);
      expect(await layoutOf(page)).toEqual(OWN);
    },
  );

  it('stays with a stored run, along with the recipient’s changes', async () => {
    const sender = await open();
    sender.actions.prefer({ table: true, log: false });
    const { page } = await receive(fragmentOf(await sender.actions.sharedRun(false)));
    await page.controller.bookmark(0, 'start');
    page.actions.showTab('safety');
    expect(await layoutOf(await page.reload())).toMatchObject({
      table: true,
      log: false,
      railTab: 'safety',
      terminal: false,
    });
  });
});
