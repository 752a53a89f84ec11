import { readFileSync } from 'node:fs';
import { CompletionContext } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { englishApiDocs } from '#i18n/en/build-raft/api-docs.ts';
import { completeApi } from '#web/features/build-raft/editor/api-completion.ts';

const API = readFileSync('content/build-raft/api.d.ts', 'utf8');

function complete(doc: string) {
  const state = EditorState.create({ doc, extensions: typescriptLanguage });
  return completeApi(englishApiDocs, new CompletionContext(state, doc.length, false));
}

const labelsAfter = (doc: string): readonly string[] | undefined =>
  complete(doc)?.options.map(({ label }) => label);

function membersOf(name: string): readonly string[] {
  const body = new RegExp(`^export interface ${name}\\b.*\\n([^]*?)^}`, 'm').exec(API)?.[1] ?? '';
  return [...body.matchAll(/^ {2}(?:readonly )?(\w+)[:(]/gm)].map(([, member = '']) => member);
}

it.each([
  ['ctx.', 'Context'],
  ['state.', 'State'],
  ['state.persistent.cu', 'PersistentState'],
  ['volatile.', 'VolatileState'],
  ['log[nextIndex[peer] - 1]?.', 'LogEntry'],
  ['function f(c: Context) { c.', 'Context'],
  ['function f(request: RequestVote) { request.', 'RequestVote'],
  ['function f(r: RequestVoteReply) { r.', 'RequestVoteReply'],
  ['function f(r: RequestVote) {}\nfunction g(r: AppendEntries) { r.', 'AppendEntries'],
  ["ctx.send(from, {\n  type: 'AppendEntriesReply',\n  su", 'AppendEntriesReply'],
])('completes %j with the members of %s', (doc, name) => {
  expect(labelsAfter(doc)).toEqual(membersOf(name));
});

it('completes client requests and the values of string fields', () => {
  expect(labelsAfter('request.')).toEqual(['clientId', 'seq', 'operation']);
  expect(labelsAfter("request.operation.type === '")).toEqual(['put', 'append', 'get']);
  expect(labelsAfter("volatile.role = 'l")).toEqual(['follower', 'candidate', 'leader']);
  expect(labelsAfter("if (message.type === 'Req")).toContain('RequestVoteReply');
});

it('replaces the part of the name that was typed', () => {
  expect(complete('\n  ctx.setT')?.from).toBe('\n  ctx.'.length);
});

it.each(['// ctx.', 'Math.', 'const ctx'])('offers nothing after %j', (doc) => {
  expect(complete(doc)).toBeNull();
});
