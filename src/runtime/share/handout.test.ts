/** A handout depends only on the run up to its moment. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { MICROS_PER_SECOND as SECOND } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { fromBase64url } from '#runtime/share/base64url.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { inflate } from '#runtime/share/inflate.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { SharedRun } from '#protocol/shared-run.ts';

const ANSWER = 'theanswer';
const LINES = [
  'etcdctl put KEY 1',
  'etcdctl put KEY 1; etcdctl get KEY',
  'etcdctl lease grant 60; etcdctl put KEY 2',
  'play isolate etcd-3; play heal; etcdctl del KEY',
];

function parsed(text = ''): RunExport {
  const read = parseSharedRun(text);
  if (read.type === 'error') throw new Error(read.message);
  return read.run;
}

/** Returns a link and a file as text, along with their compressed parts. */
function decoded({ fragment = '', file }: SharedRun): string {
  const packed = [/run=([^&]*)/.exec(fragment)?.[1], parsed(file).state];
  const texts = packed.map((text) => {
    const bytes = inflate(assertDefined(fromBase64url(text ?? ''), 'base64url'));
    return typeof bytes === 'string' ? bytes : new TextDecoder('latin1').decode(bytes);
  });
  return [decodeURIComponent(fragment), file, ...texts].join('\n');
}

const share = (page: Page, at: number, isHandout: boolean): Promise<SharedRun> =>
  page.controller.share({ at: String(at), time: 'stands' }, false, { isHandout });

async function play(page: Page, lines: readonly string[], key: string): Promise<void> {
  await page.controller.play();
  for (const line of lines) await page.run(line.replaceAll('KEY', key));
  await page.controller.pause();
}

/** Returns a run with the answer in each part that follows the returned moment. */
async function prepare(before: readonly string[], after: readonly string[]) {
  const page = await new Page(new FakeStorage()).boot();
  const { controller } = page;
  await controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.until(() => page.leader !== undefined, 10 * SECOND);
  await play(page, before, 'question');
  const at = page.frame.now;
  await controller.bookmark(at, 'question');
  const sofar = await share(page, at, false);
  await play(page, after, `${ANSWER}-other`);
  await controller.bookmark(page.frame.now, ANSWER);
  await controller.seek(at);
  // The first command of this branch comes one microsecond after the moment.
  await controller.execute('main', `etcdctl put ${ANSWER} 1`);
  await play(page, after, ANSWER);
  const later = assertDefined(await controller.bookmark(at + 1, ANSWER), 'a bookmark');
  await controller.editBookmark(later, { question: ANSWER, picture: `values ${ANSWER}` });
  for (const { id } of page.branches ?? []) await controller.renameBranch(id, ANSWER);
  await page.run(`play break 'key "${ANSWER}" = "3"'`);
  await controller.renameRun(page.address?.id ?? '', ANSWER);
  await controller.seek(at);
  return { page, at, sofar };
}

const PUT = LINES.slice(0, 1);
const lines = fc.array(fc.constantFrom(...LINES), { minLength: 1, maxLength: 3 });

describe('a handout', () => {
  it('is the run as it was at its moment, without a byte of what followed', async () => {
    const property = fc.property(lines, lines, async (before, after) => {
      const { page, at, sofar } = await prepare(before, after);
      const whole = await share(page, at, false);
      const handout = await share(page, at, true);
      expect(decoded(whole)).toContain(ANSWER);
      expect(decoded(handout)).toContain('question');
      expect(decoded(handout)).not.toContain(ANSWER);
      expect(handout.fragment).toBe(sofar.fragment);
      const { state, ...file } = parsed(handout.file);
      expect(file).toEqual(parsed(sofar.fragment));
      expect(state).toBe(parsed(sofar.file).state);
      expect(await share(page, at, false)).toEqual(whole);
    });
    await fc.assert(property, { numRuns: 3, seed: 166 });
  });

  it('opens at the sender’s frame, also within an action of several commands', async () => {
    const { page } = await prepare(LINES.slice(1), PUT);
    const { commands } = parsed((await page.controller.share()).file).spec;
    for (const at of [0, ...commands.slice(0, 4).flatMap((each) => [each.at - 1, each.at])]) {
      await page.controller.seek(at);
      const { fragment } = await share(page, at, true);
      const { spec, actions = [] } = parsed(fragment);
      expect(spec.commands).toEqual(commands.filter((each) => each.at <= at));
      expect(actions.filter(({ to }) => to > at)).toEqual([]);
      const student = await new Page(new FakeStorage()).boot(fragment);
      await student.controller.seek(at);
      await student.tab.passUntil(() => false, SECOND);
      const { members, messages, headline } = page.frame;
      expect(student.frame).toMatchObject({ now: at, head: at, members, messages, headline });
      expect(student.notices).toEqual([]);
    }
  });

  it('leaves the whole run its name and branches when its author opens it', async () => {
    const { page, at } = await prepare(PUT, PUT);
    const id = page.address?.id;
    await page.controller.openFile('run.json', utf8((await share(page, at, true)).file), 'main');
    expect(page.address?.id).not.toBe(id);
    const named = (await page.controller.listRuns()).filter(({ name }) => name !== '');
    expect(named).toMatchObject([{ id, name: ANSWER, details: { branches: 2 } }]);
  });

  it('warns only of its own credentials, and has a trace that ends with it', async () => {
    const { page, at } = await prepare(PUT, [`etcdctl user add ann:KEY || true`]);
    expect((await share(page, at, false)).contents.sensitive).not.toEqual([]);
    expect((await share(page, at, true)).contents.sensitive).toEqual([]);
    await page.controller.seek(Infinity);
    expect(await page.controller.traceJson(at)).not.toContain(ANSWER);
  });
});

it('reports the rest of a run, unless the run ends at the shared moment', async () => {
  const { page, at, sofar } = await prepare(PUT, PUT);
  expect(sofar.rest).toBeUndefined();
  const rest = { end: page.frame.head, commands: 2, bookmarks: 1, branches: 1, breakpoints: 1 };
  expect((await share(page, at, false)).rest).toEqual(rest);
});
