import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';

import { utf8 } from '#base/bytes.ts';
import { chineseFiles } from '#i18n/zh-CN/page/files.ts';
import { reportLesson } from '#node/cli/scenario/report-lesson.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { withTranslations } from '#protocol/lesson-text.ts';
import { readImportedFile } from '#runtime/controller/open-file.ts';
import { Session } from '#runtime/controller/session.ts';
import { openLesson } from '#runtime/course/open-lesson.ts';
import { BARE_TAB } from '#runtime/course/rehearse-lesson.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lesson-mistakes-'));
afterAll(() => cleanUp(folder));
afterEach(() => vi.restoreAllMocks());

const sample = (name: string): string =>
  readFileSync(
    new URL(`../../../../testdata/lesson-mistakes/${name}.play`, import.meta.url),
    'utf8',
  );
const VALID = sample('misspelled-command').replace('etcdctl gett x\n', '');
/** A lesson whose step is on line 3. */
const short = (lines: string): string => `lesson: Test\nplay new --nodes 1\nsee: Look\n${lines}\n`;
const ONE_LINE = 'a text must stay on one line';

async function report(text: string, name = 'mine.play') {
  const errors: string[] = [];
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(console, 'error').mockImplementation((said: string) => void errors.push(said));
  return { code: await reportLesson(join(folder, name), text, []), errors };
}
const open = (text: string) => openLesson(new Session(BARE_TAB), '', text, 0);

async function expectRejected(text: string, line: number, message: string): Promise<void> {
  const { code, errors } = await report(text);
  expect(errors[0]).toContain(`mine.play:${line}: `);
  expect(errors[0]).toContain(message);
  expect(code).toBe(1);
  const opened = await open(text);
  expect(opened).toMatchObject({ type: 'error', line });
  expect(opened.type === 'error' && opened.message).toContain(message);
}

describe('the command and the page', () => {
  it.each([
    ['action-on-unknown-member', 21, 'this action fails: play kill etcd-9'],
    ['misspelled-command-before-a-check', 11, 'unknown command "etcdctl putt"'],
    ['misspelled-command', 12, 'unknown command "etcdctl gett"'],
    ['wrapped-and-indented', 9, ONE_LINE],
    ['wrapped-text', 9, ONE_LINE],
  ])('reject %s', (name, line, message) => expectRejected(sample(name), line, message));

  it.each([
    ['run: play kill etcd-1', 'run: play kil etcd-1', 19, '"play kil"'],
    ['run: play kill etcd-2', 'run: play kill etcd-2\nrun: etcdctl gett x', 22, '"etcdctl gett"'],
    ['\nplay kill etcd-1', '\nplya kill etcd-1', 23, '"plya"'],
    ['when the leader fails.', 'when the leader\nfails', 3, ONE_LINE],
  ])('reject %j changed to %j', (from, to, line, message) =>
    expectRejected(VALID.replace(from, to), line, message),
  );

  it.each([
    ['etcdctl member lisst', 4, '"etcdctl member lisst"'],
    ['etcdutl snapshot stats a.db', 4, '"etcdutl snapshot stats"'],
    ['ETCDCTL_API=3 etcdctl -w json gett x 2>/dev/null | cat', 4, '"etcdctl gett"'],
    ['&anna etcdctl wach x', 4, '"etcdctl wach"'],
    ['true; play kil 1; true', 4, '"play kil"'],
    ['X=$(ecdctl get x)', 4, '"ecdctl"'],
    ['for i in 1; do\n  ehco $i\ndone', 5, '"ehco"'],
    ['sleep 1 && ehco a &\nplay run 2s', 4, '"ehco"'],
    ['etcdctl gett x\nexpect fig', 4, '"etcdctl gett"'],
    ['ehco a; echo b\nexpect b', 4, '"ehco"'],
  ])('reject the unknown command in %j', (lines, line, message) =>
    expectRejected(short(lines), line, `unknown command ${message}`),
  );

  it.each([
    "at the leader's log\nsee: It's done",
    'set to fig.',
    'set #2 is gone',
    'which is a follower',
    'for a while',
    'for a while; then the leader steps down',
    'etcd stores it.',
    'grep is one of the tools.',
    "grep finds the leader's name",
    '(a majority) agrees',
    '`x` changes',
    'reason: it has no quorum',
    '\nA second paragraph.',
  ])('reject a text that continues with %j', (rest) =>
    expectRejected(short(rest), rest.startsWith('\n') ? 5 : 4, ONE_LINE),
  );

  it.each(['复制这次写入。', '  复制这次写入', 'etcd 复制这次写入。'])(
    'reject a translation that continues with %j, in a file saved on Windows',
    (rest) => {
      const text = short(`  zh-CN: 领导者\n${rest}`).replace('\n', '\n  zh-CN: 测试\n');
      return expectRejected(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 6, ONE_LINE);
    },
  );

  it.each([
    VALID,
    VALID.replace('run: play kill etcd-2', 'run: etcdctl gett x\nrun: expect unknown command'),
    short('etcdctl gett x\n\nexpect unknown command'),
    short('nothing\nexpect-exit 127'),
    short('localhost:2379/health\nexpect-exit 127'),
    short('&anna etcdctl wach x\nwait anna\nexpect unknown command'),
    short('picture: roles\ndo: Try\ngoal-output: not found\naction: A\nrun: nope\nnope'),
    short('echo This is the end.\netcdctl member\netcdctl memb list\netcdctl get'),
    short('say() { echo "$@"; }\nsee: More\nsay the end.'),
    short("cat > a.txt <<EOF\nThe leader's log.\nEOF"),
    ...[
      'grep the notes.txt',
      'grep 好，notes notes.txt',
      'cat notes.txt; grep is notes.txt',
      'if grep of notes.txt; then true; fi',
      'cp notes.txt that',
      'for w in the end; do\netcdctl put $w 1\ndone',
      'if head the notes.txt; then\necho yes\nfi',
      '# A command.\nset the end',
      'cp notes.txt that.txt; ls that.tx?',
    ].map((line) => short(`echo the end is of 好，notes > notes.txt\nsee: More\n${line}`)),
    short("sleep 1 # Wait for the leader's heartbeat."),
    short('sleep 1 #等待，然后继续'),
  ])('accept valid lesson %#', async (text) => {
    expect(await report(text)).toEqual({ code: 0, errors: [] });
    expect(await open(text)).toMatchObject({ type: 'ok' });
  });
});

it('reports a wrapped line in a translation file', async () => {
  mkdirSync(join(folder, 'zh-CN'));
  writeFileSync(join(folder, 'zh-CN/other.txt'), 'en: Test\r\nzh-CN: 测\r\n试\r\n');
  const { code, errors } = await report(short(''), 'other.play');
  expect(code).toBe(1);
  expect(errors).toEqual([expect.stringMatching(`other.txt:3: .*${ONE_LINE}`)]);
});

it('explains a wrapped text in Chinese', async () => {
  const opened = await open(sample('wrapped-text'));
  const mistake = opened.type === 'error' ? opened.mistake : undefined;
  expect(mistake && chineseFiles.reason({ type: 'lesson', where: 'a.play:9', mistake })).toMatch(
    /a\.play:9: .*一段文字必须写在同一行/,
  );
});

const importedType = (text: string): string =>
  readImportedFile('mine.play', utf8(text), PROGRAMS).type;

describe.each([':', '：', '： ', '：\u3000'])('the colon %j', (colon) => {
  const retyped = (text: string): string => text.replaceAll(/^( *[\w-]+): /gm, `$1${colon}`);
  const lesson = readFileSync('content/lessons/split-votes.play', 'utf8');
  const chinese = readFileSync('content/lessons/zh-CN/split-votes.txt', 'utf8');
  const inline = withTranslations(lesson, [chinese]);

  it('follows any keyword or language', () => {
    expect(readLesson(inline).type).toBe('ok');
    expect(readLesson(retyped(inline))).toEqual(readLesson(inline));
    expect([isLesson(retyped(inline)), importedType(retyped(inline))]).toEqual([true, 'lesson']);
  });

  it('follows a language in a translation file', () => {
    const [own, file] = [retyped(lesson), retyped(chinese)];
    expect(readLesson(own, [file])).toEqual(readLesson(lesson, [chinese]));
    expect(readLesson(withTranslations(own, [file]))).toEqual(readLesson(inline));
  });

  it('does not hide a misspelled keyword or a missing value', async () => {
    await expectRejected(short(`predcit${colon}Why?\nanswer: No`), 4, 'predcit: is not a keyword');
    await expectRejected(short(`because${colon}`), 4, 'because: needs a value');
  });
});

describe('a file without a title', () => {
  it.each([
    VALID.replace(/^lesson:.*\n/m, ''),
    'play new\nsee: Look\n',
    'play new\nsee：看\n  en：Look\n',
    '  zh-CN: 测试\nplay new\nsee: Look\n',
    'title: Test\nplay new\ndo:Kill it\n',
  ])('is a lesson that lacks one, in case %#', async (text) => {
    expect([isLesson(text), importedType(text)]).toEqual([true, 'lesson']);
    await expectRejected(text, 1, 'the title is missing');
  });

  it.each([
    'play new\ncat > a.txt <<EOF\nsee: Look\ndo：it\nEOF\n',
    'play new\netcdctl put a "one\nsee: two"\n',
    'play new\netcdctl put a\n< see: Look\n# do: it\n',
    'play new\nsee: Look\nexpect-exit 127\n',
  ])('stays a scenario in %j', (text) => {
    expect([isLesson(text), importedType(text)]).toEqual([false, 'script']);
  });

  it('is not a lesson because of one line in a note', () => {
    expect(isLesson('panic: lost the log\nsee: the manual\n')).toBe(false);
  });
});
