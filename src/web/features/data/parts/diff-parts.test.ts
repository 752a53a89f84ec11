import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyCharacters } from '#base/testing/any-text.ts';
import { diffTexts, type TextDiff } from '#web/features/data/parts/diff-parts.ts';

const MARKS = { same: ['', ''], added: ['[+', ']'], removed: ['[-', ']'] };
const marked = ({ parts }: TextDiff): string =>
  parts.map(({ type, text }) => MARKS[type].join(text)).join('');
const without = ({ parts }: TextDiff, omitted: string): string =>
  parts.map(({ type, text }) => (type === omitted ? '' : text)).join('');

const LINES = Array.from({ length: 1000 }, (_, n) => `名字 ${n}: old\n`);

it('shows both short texts whole', async () => {
  await fc.assert(
    fc.property(anyCharacters, anyCharacters, (from, to) => {
      const diff = diffTexts(from.join(''), to.join(''));
      expect(without(diff, 'added')).toBe(from.join(''));
      expect(without(diff, 'removed')).toBe(to.join(''));
    }),
  );
});

it('replaces an emoji as a whole', () => {
  expect(marked(diffTexts('ok 👍🏽🇨🇳', 'ok 👍🏿🇨🇭'))).toBe('ok [-👍🏽🇨🇳][+👍🏿🇨🇭]');
});

it('folds an excerpt, and keeps a replacement among repeated characters in one place', () => {
  const excerpt = (line: string): string => `…8989是是是\n8990是是是\n${line}\n8992是是是\n`;
  expect(marked(diffTexts(excerpt('8991是是是'), excerpt('8991否是是'), true))).toBe(
    '…\n8991[-是][+否]是是\n…',
  );
});

it('shows only the changed lines of a long text', () => {
  const changed = LINES.with(500, '名字 500: new\n').toSpliced(900, 1);
  const diff = diffTexts(LINES.join(''), changed.join(''));
  expect(marked(diff)).toBe('…\n名字 500: [-old][+new]\n…\n[-名字 900: old\n]…');
  expect(diff).toMatchObject({ isFolded: true, isCut: false });
});

it('shows the surroundings of a change in one long line', () => {
  const [long, near] = ['😀'.repeat(9000), '😀'.repeat(60)];
  expect(marked(diffTexts(`${long}是${long}`, `${long}否${long}`))).toBe(
    `…${near}[-是][+否]${near}…`,
  );
});

it('reports that it left out changes', () => {
  const other = LINES.map((_, n) => `something else entirely, ${n * 7}\n`);
  expect(diffTexts(LINES.join(''), other.join('')).isCut).toBe(true);
});
