/**
 * Completes the members of the API's objects. There is no type checker, so an object's type comes
 * from its annotation, or else from its name.
 */

import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { ApiDocs } from '#i18n/en/build-raft/api-docs.ts';

type Kind = keyof ApiDocs;

const KINDS_BY_TYPE: readonly (readonly [RegExp, Kind])[] = [
  [/^(?:Context|Ctx)$/, 'context'],
  [/^PersistentState$/, 'persistent'],
  [/^VolatileState$/, 'volatile'],
  [/^(?:State|Raft|RaftState)$/, 'state'],
  [/^ClientRequest$/, 'request'],
  [/^Operation$/, 'operation'],
  [/^LogEntry$/, 'entry'],
  [/^(?:Message|Rpc|(?:RequestVote|AppendEntries)(?:Reply)?)$/, 'message'],
];

const KINDS_BY_NAME: readonly (readonly [RegExp, Kind])[] = [
  [/^(?:ctx|context)$/, 'context'],
  [/^persistent$/, 'persistent'],
  [/^volatile$/, 'volatile'],
  [/^(?:state|raft|s)$/, 'state'],
  [/^(?:request|req|command)$/, 'request'],
  [/^(?:operation|op)$/, 'operation'],
  [/^(?:entry|(?:log|entries)\[.*)$/, 'entry'],
  [/^(?:message|msg|rpc|m|reply)$/, 'message'],
];

/** The fields of each message, besides `type` and `term`. */
const MESSAGE_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['RequestVote', ['candidateId', 'lastLogIndex', 'lastLogTerm']],
  ['RequestVoteReply', ['voteGranted']],
  ['AppendEntries', ['leaderId', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit']],
  ['AppendEntriesReply', ['success', 'matchIndex']],
]);

const PARAMETERS: ReadonlyMap<string, string> = new Map([
  ['send', '(to, message)'],
  ['setTimer', '(name, ms)'],
  ['cancelTimer', '(name)'],
  ['random', '()'],
  ['apply', '(index)'],
  ['read', '(key)'],
  ['reply', '(request, reply)'],
  ['debug', '(text)'],
]);

const kindOf = (kinds: typeof KINDS_BY_NAME, name: string): Kind | undefined =>
  kinds.find(([pattern]) => pattern.test(name))?.[1];

function optionsFor(docs: ApiDocs, kind: Kind, type = ''): readonly Completion[] {
  const fields = MESSAGE_FIELDS.get(type);
  return Object.entries(docs[kind])
    .filter(([label]) => fields === undefined || ['type', 'term', ...fields].includes(label))
    .map(([label, info]) => {
      const detail = PARAMETERS.get(label);
      return detail === undefined ? { label, info } : { label, info, detail };
    });
}

function memberOptions(docs: ApiDocs, before: string, line: string): readonly Completion[] {
  const name = /(?<!\w)(\w+(?:\[(?:[^[\]]|\[[^[\]]*\])*\])?)[?!]?\.\w*$/.exec(line)?.[1];
  if (name === undefined) return [];
  const annotations = [...before.matchAll(/\b(\w+): *([A-Z]\w*)/g)];
  const type = annotations.findLast(([, declared]) => declared === name)?.[2] ?? '';
  const kind = kindOf(KINDS_BY_TYPE, type) ?? kindOf(KINDS_BY_NAME, name);
  return kind === undefined ? [] : optionsFor(docs, kind, type);
}

function stringValues(line: string): readonly string[] {
  if (/\brole *[!=]=* *['"]\w*$/.test(line)) return ['follower', 'candidate', 'leader'];
  if (/\b(?:operation|op)\.type *[!=]=+ *['"]\w*$/.test(line)) return ['put', 'append', 'get'];
  if (/(?:\btype *(?::|[!=]=+)|\bcase) *['"]\w*$/.test(line)) return [...MESSAGE_FIELDS.keys()];
  return [];
}

/** Returns the fields of a message that is being written, as in `{ type: 'RequestVote', `. */
function literalOptions(docs: ApiDocs, before: string): readonly Completion[] {
  const type = /\{\s*type: *['"](\w+)['"][^{}]*,\s*\w+$/.exec(before.slice(-600))?.[1] ?? '';
  return MESSAGE_FIELDS.has(type) ? optionsFor(docs, 'message', type) : [];
}

export function completeApi(
  docs: ApiDocs,
  { state, pos }: CompletionContext,
): CompletionResult | null {
  if (syntaxTree(state).resolveInner(pos, -1).name.endsWith('Comment')) return null;
  const before = state.sliceDoc(0, pos);
  const line = before.slice(Math.max(state.doc.lineAt(pos).from, pos - 200));
  const options = [
    ...memberOptions(docs, before, line),
    ...stringValues(line).map((label) => ({ label })),
    ...literalOptions(docs, before),
  ];
  const from = pos - line.length + line.search(/(?<!\w)\w*$/);
  return options.length === 0 ? null : { from, options, validFor: /^\w*$/ };
}
