/** Sends arbitrary text through the real exports and the reader of dropped files. */

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { concatBytes, toHex, utf8, type Bytes } from '#base/bytes.ts';
import { anyBytes } from '#base/testing/any-bytes.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const UNUSUAL = 'a\0\u0001\u001b[31m\u007f\u0085\u009b\u2028\ufeff\ufffd\ufffe\uffff';
const LONE_SURROGATES = '\udc80 \ud83dz';
const EVERY_BYTE = Uint8Array.from({ length: 256 }, (_, byte) => byte);

const anyText = (...extra: readonly string[]) =>
  fc
    .array(
      fc.oneof(
        fc.constantFrom(
          ...UNUSUAL.split(''),
          '\u001b[0m',
          '\r\n',
          '"',
          '\\',
          '%',
          '&',
          ',',
          '#',
          ...extra,
        ),
        fc.string({ unit: 'binary', maxLength: 3 }),
      ),
      { maxLength: 8 },
    )
    .map((parts) => `a${parts.join('')}z`);

interface Contents {
  readonly value: Bytes;
  readonly name: string;
  readonly note: string;
}

const contents = (text: fc.Arbitrary<string>): fc.Arbitrary<Contents> =>
  fc.record({ value: anyBytes, name: text, note: text });

const example = (text: string): Contents => ({
  value: concatBytes([EVERY_BYTE, utf8(UNUSUAL)]),
  name: text,
  note: text,
});

const fresh = (fragment = '') => new Page(new FakeStorage()).boot(fragment);

async function demo({ value, name, note }: Contents): Promise<Page> {
  const page = await fresh();
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8_000_000);
  await page.run(`printf '<${toHex(value).replaceAll(/../g, '\\x$&')}>' | etcdctl put bytes`);
  await page.run('play run 200ms');
  await page.controller.pause();
  await page.controller.bookmark(page.frame.now, name);
  await page.controller.editBookmark(1, { question: `${note}?`, picture: 'value x, log' });
  await page.controller.setNote(note);
  await page.controller.renameRun(assertDefined(page.address, 'the address').id, name);
  return page;
}

async function arrive(page: Page): Promise<Page> {
  await page.controller.seek(Number(page.opened?.['at'] ?? page.frame.now));
  return page;
}

async function drop(file: Bytes): Promise<Page> {
  const page = await fresh();
  const result = await page.controller.openFile('file', file, 'main');
  if (result.type === 'runs') {
    expect(result.runs).toMatchObject({ added: 1, failed: [] });
    const added = (await page.controller.listRuns()).find(({ name }) => name !== '');
    await page.controller.openSavedRun(assertDefined(added, 'the restored run').id);
  } else expect(result).toMatchObject({ type: 'ok' });
  return arrive(page);
}

async function expectValue(page: Page, value: Bytes): Promise<void> {
  await page.controller.play();
  // A trace opens at the start of its run.
  await page.run('play run 2s');
  const before = page.output().length;
  await page.run('etcdctl get bytes -w json');
  const base64 = Buffer.from(concatBytes([utf8('<'), value, utf8('>')])).toString('base64');
  expect(page.output().slice(before)).toContain(`"value":"${base64}"`);
}

const textsOf = (page: Page) => ({
  bookmarks: page.bookmarks?.map(({ name }) => name),
  questions: page.bookmarks?.map(({ question }) => question),
  pictures: page.bookmarks?.map(({ picture }) => picture),
  note: page.opened?.['note'],
});

describe('a run with arbitrary values, names and notes', () => {
  it('comes back from a backup', async () => {
    await fc.assert(
      fc.property(contents(anyText('\udc80', '\ud83d')), async (given) => {
        const page = await demo(given);
        const back = await drop(utf8((await page.controller.exportNamedRuns()).file));
        expect(back.address?.name).toBe(page.address?.name?.toWellFormed());
        expect(textsOf(back)).toEqual({ ...textsOf(page), note: given.note });
        await expectValue(back, given.value);
      }),
      { numRuns: sampleSize(20), examples: [[example(UNUSUAL + LONE_SURROGATES)]] },
    );
  });

  it('comes back from a run file, a link, a trace and a scenario', async () => {
    await fc.assert(
      fc.property(contents(anyText()), async (given) => {
        const page = await demo(given);
        const view = { at: String(Math.floor(page.frame.now)), note: given.note };
        const { file, fragment = '' } = await page.controller.share(view);
        const fromFile = await drop(utf8(file));
        expect(fromFile.address?.name).toBe(page.address?.name);
        const fromLink = await arrive(await fresh(fragment));
        for (const back of [fromFile, fromLink, await drop(utf8(`#${fragment}`))]) {
          expect(textsOf(back)).toEqual({ ...textsOf(page), note: given.note });
          await expectValue(back, given.value);
        }
        await expectValue(await drop(utf8(await page.controller.traceJson())), given.value);
        await page.run('play script');
        const script = page.output().slice(page.output().lastIndexOf('# A run of'));
        await expectValue(await drop(utf8(script)), given.value);
      }),
      { numRuns: sampleSize(20), examples: [[example(UNUSUAL)]] },
    );
  });
});

it('replaces lone surrogates in a link', async () => {
  const page = await demo(example(LONE_SURROGATES));
  const { fragment } = await page.controller.share({ note: LONE_SURROGATES });
  const text = LONE_SURROGATES.toWellFormed();
  const back = textsOf(await fresh(fragment));
  expect(back).toMatchObject({ bookmarks: [text], questions: [`${text}?`], note: text });
});

it('opens a released backup that has unusual characters', async () => {
  const page = await drop(readFileSync('testdata/backups/unusual-characters.json'));
  const text = UNUSUAL + LONE_SURROGATES;
  expect(page.address?.name).toBe(text.toWellFormed());
  expect(textsOf(page)).toMatchObject({ bookmarks: [text], note: text });
  await page.controller.play();
  await page.run('etcdctl get bytes -w json');
  const value = Buffer.from(concatBytes([EVERY_BYTE, utf8('\u0085\ufffd\ufffe')]));
  expect(page.output()).toContain(value.toString('base64'));
});
