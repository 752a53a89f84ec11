import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toPlainText } from '#base/text/text-span.ts';
import { english } from '#i18n/en/page.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { withCode, type MarkCode } from '#i18n/sentence-code.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { messages as chineseWhy } from '#i18n/zh-CN/why.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import { longEventText, shortEventText } from '#web/shared/text/event-text.ts';

const AWKWARD = ['`', '**', '<b>', '$&', ' ', '\n', '键', 'quorum', ' --peer-urls=x'];
const DELIMITERS = ['\u{f0000}', '\u{f0001}'];
const keys = fc.string({ unit: fc.constantFrom(...AWKWARD, ...DELIMITERS), minLength: 1 });

const factsAbout = (label: string): readonly FeedEvent[] => [
  { type: 'request', client: 'you', label },
  { type: 'forwarded', to: 'etcd-2', label },
  { type: 'appended', index: 9, count: 1, label },
  { type: 'applied', index: 9, revision: 2, label },
  { type: 'answered', client: 'you', ok: true, error: '', revision: 2, label },
  { type: 'answered', client: 'you', ok: false, error: '`no` leader', revision: 0, label },
];

describe.each([
  ['English', english, englishWhy],
  ['Chinese', chinese, chineseWhy],
])('sentences in %s', (_, messages, why) => {
  function expectCode(label: string, shown: string): void {
    const sentences = factsAbout(label).flatMap((fact): ((code?: MarkCode) => string)[] => {
      const item = { id: 1, cause: 0, seq: 1, at: 0, member: 'etcd-1', term: 2, fact };
      return [
        (code) => shortEventText(item, messages, code),
        (code) => longEventText(item, messages, code),
        (code) => why.reason({ type: 'happened', item }, code).text,
        (code) => why.question({ type: 'request', label, member: 'etcd-1', state: 'done' }, code),
      ];
    });
    for (const sentence of sentences) {
      const spans = withCode(sentence);
      expect(spans.filter(({ type }) => type !== 'plain')).toEqual([{ type: 'code', text: shown }]);
      expect(toPlainText(spans)).toBe(sentence());
    }
  }

  it('keep any key unchanged in one span of code', async () => {
    await fc.assert(fc.property(keys, (key) => expectCode(`put ${key} v`, `put ${key} v`)));
  });

  it.each([
    ['member add etcd-4 --peer-urls=http://127.0.0.1:2680', 'member add etcd-4'],
    ['member add etcd-4 --peer-urls=http://127.0.0.1:2680 --learn…', 'member add etcd-4'],
    ['member add --learner --peer-urls=http://a:1 b', 'member add --learner b'],
    ['get k --prefix --consistency=s', 'get k --prefix --consistency=s'],
  ])('show the stored label %s as %s', expectCode);
});
