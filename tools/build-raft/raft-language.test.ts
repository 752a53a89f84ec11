import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { chineseApiDocs } from '#i18n/zh-CN/build-raft/api-docs.ts';
import { listFolder } from '#node/files/list-folder.ts';
import type { LanguageService } from '#protocol/build-raft/language.ts';
import { STAGES } from '#web/features/build-raft/saved/saved-work.ts';
import { codeFromTemplate } from '#web/features/build-raft/steps/code-template.ts';

const CORRECT = 'testdata/build-raft/correct';
const { skeletonFor } = codeFromTemplate(
  readFileSync('content/build-raft/raft-template.txt', 'utf8'),
);

const inJavaScript = (body: string): string =>
  `export function onStart(s, c) { help(c, s); }\nconst help = (ctx, state) => {\n${body}\n};`;
const inTypeScript = (body: string): string => `type Unused = 1; ${inJavaScript(body)}`;

/** Returns the source without its `|`, and the position of that cursor. */
const atCursor = (source: string) => [source.replace('|', ''), source.indexOf('|')] as const;

// Loading the compiler takes over a second. A browser test covers the service in every run.
describe('the language service', FULL_RUN_ONLY, () => {
  let service: LanguageService;
  beforeAll(async () => {
    ({ languageService: service } = await import('./raft-language.ts'));
  });

  it.each(listFolder(CORRECT))('has no warnings for the correct solution %s', (name) => {
    expect(service.warnings(readFileSync(`${CORRECT}/${name}`, 'utf8'))).toEqual([]);
  });

  it.each(STAGES)('has no warnings for the skeleton of stage %s', (stage) => {
    expect(service.warnings(skeletonFor(stage))).toEqual([]);
  });

  describe.each([
    ['JavaScript', inJavaScript],
    ['TypeScript', inTypeScript],
  ])('in %s without annotations', (_name, wrap) => {
    it.each([
      ['if (state.currentTerm) return;', 'currentTerm'],
      ['ctx.sned();', 'sned'],
      ['stepDwon();', 'stepDwon'],
      ["state.volatile.role = 'Leader';", 'state.volatile.role'],
    ])('underlines the slip in %s', (body, slip) => {
      const source = wrap(body);
      const found = service
        .warnings(source)
        .map(({ from, to, line }) => [line, source.slice(from, to)]);
      expect(found).toEqual([[3, slip]]);
    });

    it.each([
      'console.log(state.persistent.log.at(-1).term);',
      "ctx.send('s2', { type: 'PreVote' });",
      'const seen = {}, list = []; seen[ctx.id] = (a) => list.push(a);',
      'size(state); size([]); }; function size(state) { return state.length;',
      'if (state.currentTerm) {',
    ])('has no warnings for %s', (body) => {
      expect(service.warnings(wrap(body))).toEqual([]);
    });

    it.each([
      ['const p = state.persistent; p.|', 'votedFor', 0],
      ['ctx.peers.fi|', 'filter', 2],
      ['Math.|', 'min', 0],
      ["state.volatile.role = 'le|'", 'leader', 2],
    ])('completes %s', (body, label, typed) => {
      const [source, at] = atCursor(wrap(body));
      const found = service.complete(source, at);
      expect(found?.from).toBe(at - typed);
      expect(found?.options.map((option) => option.label)).toContain(label);
    });

    it('tells the API’s documentation from the student’s own', () => {
      const hover = (body: string) => service.hover(...atCursor(wrap(body)));
      expect(hover('ctx.se|nd')).toMatchObject({
        apiName: 'Context.send',
        isStudentComment: false,
      });
      expect(hover('const { log } = state.persistent; lo|g')?.isStudentComment).toBe(false);
      expect(hover('/** Mine. */ const ab = 1; a|b')).toMatchObject({
        documentation: 'Mine.',
        isStudentComment: true,
      });
    });
  });

  it.each(['ctx', 'state', 'state.persistent', 'state.volatile', 'state.persistent.snapshot?'])(
    'has Chinese documentation for every member of %s',
    (object) => {
      const [source, at] = atCursor(inTypeScript(`${object}.|`));
      const names = service
        .complete(source, at)
        ?.options.map(({ label }) => service.describe(source, at, label)?.apiName);
      expect(names?.length).toBeGreaterThan(1);
      expect(names?.filter((name = '') => !(name in chineseApiDocs))).toEqual([]);
    },
  );

  it.each([
    ["ctx.send('s2', { type: 'RequestVote', term: 1, candidateId: ctx.id });", 0],
    ["ctx.send('s2', { type: 'AppendEntries', term: 1, leaderId: ctx.id });", 0],
    ["ctx.send('s2', { type: 'AppendEntriesReply', term: 1, success: true });", 0],
    ["const ask: RequestVote = { type: 'RequestVote', term: 1, candidateId: ctx.id };", 0],
    ["ctx.send('s2', { type: 'RequestVote', candidateId: ctx.id });", 1],
    ["ctx.send('s2', { type: 'RequestVote', term: 1, candidateID: ctx.id });", 1],
    ["ctx.send('s2', { type: 'RequestVote', term: '1', candidateId: ctx.id });", 1],
    ["ctx.send('s2', { type: 'RequestVoteReply', term: 1 });", 1],
  ])('lets a message omit only the fields of later steps in %s', (body, count) => {
    const imports = "import type { Context, RequestVote } from 'build-raft';";
    expect(service.warnings(`${imports} (ctx: Context) => { ${body} };`)).toHaveLength(count);
  });

  it('formats only code that parses', () => {
    expect(service.format('if (a) {\nb();\n}')).toEqual([{ from: 9, to: 9, insert: '  ' }]);
    expect(service.format('if (a) {\nb();')).toBeUndefined();
  });
});
