/** Follows a note from its sender to its recipient, with real controllers. */

import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import type { BootOptions } from '#protocol/controller.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { outgoingNote, plainNote } from '#web/store/run-note.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const NOTE = 'PreVote is off & a=b #1, 100% <b>任期</b>';
const LESSON = 'lesson: Keys\nplay new --nodes 3 --seed 7\nsee: Watch.\nplay run 1s';

async function open(options: Partial<BootOptions> = {}, storage = new FakeStorage()) {
  const tab = new TestTab(storage, {});
  const controller = createController(tab.environment);
  const { store, actions } = testPlayground({ controller });
  const settle = async () => {
    // Modules load in real time, whatever the tab's clock says. A call waits for all earlier ones.
    await actions.listRuns();
    await tab.passUntil(() => false, 200_000);
  };
  actions.open({ fragment: '', scope: '', ...options });
  await tab.passUntil(() => store.getState().frame !== undefined, 5_000_000);
  await settle();
  const note = async () => {
    await settle();
    return store.getState().senderNote;
  };
  const reload = async (more: Partial<BootOptions> = {}) => {
    await settle();
    tab.close();
    return open({ address: store.getState().address, ...more }, storage);
  };
  return { controller, store, actions, note, reload };
}

async function send() {
  const sender = await open();
  sender.actions.setNoteDraft(NOTE);
  const { address = '', file } = await sender.actions.sharedRun(false);
  return { sender, file, fragment: address.slice(address.indexOf('#') + 1) };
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
  page.actions.setNoteDraft('Mine');
  await page.controller.newRun({});
  expect(await page.note()).toBeUndefined();
  expect(outgoingNote(page.store.getState())).toBeUndefined();
  page.actions.bringBack(id);
  expect(await page.note()).toBe(NOTE);
  await page.controller.openLesson('example', LESSON, 0);
  expect(await page.note()).toBeUndefined();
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
  actions.setNoteDraft(' ');
  expect((await actions.sharedRun(false)).address).not.toContain('view.note=');
});

it('reduces a note to one line that a link can encode', () => {
  expect(plainNote(' a\n\tb\u202Ec 🙂\uD83D')).toBe('a b c 🙂');
});
