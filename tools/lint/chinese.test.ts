/** Checks that the Chinese catalogs, lessons and README use consistent terminology. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { listTree } from '#node/files/list-folder.ts';

const ROOT = new URL('../../', import.meta.url);
const under = (folder: string, name: RegExp): readonly string[] =>
  listTree(new URL(folder, ROOT))
    .filter((path) => name.test(path))
    .map((path) => `${folder}/${path}`);

const CATALOGS = [...under('src/i18n/zh-CN', /\.ts$/)];
const LESSONS = under('content', /\.(?:play|puzzle|txt)$/);
const LINES = [
  ...CATALOGS,
  ...LESSONS,
  'content/course.json',
  'content/lectures/raft.json',
  'docs/README.zh-CN.md',
].flatMap((path) =>
  readFileSync(new URL(path, ROOT), 'utf8')
    .split('\n')
    .map((text, at) => ({ place: `${path}:${at + 1}`, text })),
);

const linesWith = (pattern: RegExp): readonly string[] =>
  LINES.filter(({ text }) => pattern.test(text)).map(
    ({ place, text }) => `${place}: ${text.trim()}`,
  );

/** Pairs of a term to avoid and its replacement. */
const GLOSSARY: readonly (readonly [avoided: RegExp, used: string])[] = [
  [/应答|答复|回复|回音/, '响应'],
  // This word is allowed when a learner answers a question.
  [/(?<!你就能|还没有)回答/, '响应'],
  [/多数(?!派)/, '多数派'],
  [/更[新旧]的?任期/, '更高的任期, 更低的任期'],
  [/日志更新/, '日志比…的新'],
  [/追随者/, '跟随者'],
  [/候选人/, '候选者'],
  [/修订(?!版本)/, '修订版本'],
  [/监视/, '监听'],
  [/续租/, '续约'],
  [/刷盘/, '落盘'],
  [/定时器/, '计时器'],
  [/时间[带轴]/, '时间线'],
  [/舞台|环形图/, '集群图'],
  [/播放/, '执行, 重放'],
  [/情景/, '场景, 预设故障'],
];

it('finds the catalogs and lessons', () => {
  expect(CATALOGS.length).toBeGreaterThan(20);
  expect(LESSONS.length).toBeGreaterThan(40);
});

it.each(GLOSSARY)('Chinese text avoids %s in favor of %s', (avoided) => {
  expect(linesWith(avoided)).toEqual([]);
});

it('has no space between two Chinese characters', () => {
  expect(linesWith(/\p{Script=Han} +\p{Script=Han}/u)).toEqual([]);
});

it('has no space next to a Chinese fallback for a missing name', () => {
  expect(
    linesWith(
      /\p{Script=Han} \$\{[^}]*\?\? '\p{Script=Han}|\?\? '\p{Script=Han}+'\} \p{Script=Han}/u,
    ),
  ).toEqual([]);
});
