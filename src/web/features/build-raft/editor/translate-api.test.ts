import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chineseApiDocs } from '#i18n/zh-CN/build-raft/api-docs.ts';
import { translateApi } from '#web/features/build-raft/editor/translate-api.ts';

const API = readFileSync('content/build-raft/api.d.ts', 'utf8');
const COMMENT = /\/\*\*[^]*?\*\/|\/\/ [^-].*/g;

const codeOf = (text: string): readonly string[] => text.replaceAll(COMMENT, '').split(/\s+/);

it('translates every comment of the API into Chinese, and keeps the declarations', () => {
  const chinese = translateApi(API, chineseApiDocs);
  expect(chinese.match(COMMENT)?.filter((comment) => !/\p{Script=Han}/u.test(comment))).toEqual([]);
  expect(codeOf(chinese)).toEqual(codeOf(API));
});

it('keeps the comments that have no translation', () => {
  expect(translateApi(API, {})).toBe(API);
});
