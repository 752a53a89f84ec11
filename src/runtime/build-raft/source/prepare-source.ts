/** Turns a solution into JavaScript that has each statement on its original line. */

import { transform } from 'sucrase/dist/index.js';
import type { LoadError } from '#protocol/build-raft/handler.ts';
import { findMissingBrace } from '#runtime/build-raft/source/missing-brace.ts';
import { blameFullWidth } from '#runtime/build-raft/source/full-width.ts';
import { parse } from 'sucrase/dist/parser/index.js';

export interface PreparedSource {
  readonly type: 'ok';
  /** The source with normalized line endings. */
  readonly original: string;
  readonly code: string;
  /** The names that are declared at the top level. */
  readonly names: readonly string[];
}

/** Values of Sucrase's `IdentifierRole`. */
const TOP_LEVEL_ROLES: ReadonlySet<number | null> = new Set([2, 5]);
const PARAMETER_ROLE = 3;

const MODIFIERS = new Set(['public', 'private', 'protected', 'readonly']);
const VALUE_KEYWORDS = new Set(['const', 'let', 'var', 'function', 'class', 'enum']);

function errorAt(source: string, offset: number, kind: LoadError['kind'], detail: string) {
  const before = source.slice(0, offset);
  const line = before.split('\n').length;
  return { kind, detail, line, column: offset - before.lastIndexOf('\n') } satisfies LoadError;
}

interface Token {
  /** Sucrase's `TokenType`, which tells a keyword from a property of the same name. */
  readonly type: number;
  readonly text: string;
  readonly start: number;
  readonly isType: boolean;
  readonly role: number | null;
  readonly scopeDepth: number;
}

/** Splits a solution into tokens with Sucrase's parser. */
function tokenize(source: string): readonly Token[] {
  return parse(source, false, true, false).tokens.map((token) => ({
    type: token.type,
    text: source.slice(token.start, token.end),
    start: token.start,
    isType: token.isType,
    role: token.identifierRole,
    scopeDepth: token.scopeDepth,
  }));
}

/** Whether the block that opens at `start` declares anything but types. */
function declaresValues(tokens: readonly Token[], start: number): boolean {
  let depth = 0;
  for (const { text } of tokens.slice(start)) {
    if (VALUE_KEYWORDS.has(text)) return true;
    if (text === '{' || text === '${') depth++;
    if (text === '}' && --depth === 0) break;
  }
  return false;
}

/** Returns advice if TypeScript syntax that generates code starts at a token. */
function nonErasable(tokens: readonly Token[], token: Token, at: number): string | undefined {
  const next = tokens[at + 1];
  if (token.text === 'enum' && !token.isType && tokens[at + 2]?.text === '{' && next?.role)
    return "Enums are not supported. Use a union of strings, such as 'follower' | 'leader'.";
  if (MODIFIERS.has(token.text) && token.role === null && next?.role === PARAMETER_ROLE)
    return 'Parameter properties are not supported. Assign the field in the constructor.';
  const isNamespace =
    (token.text === 'namespace' || token.text === 'module') &&
    token.isType &&
    tokens[at - 1]?.text !== 'declare' &&
    /^[\w$]+$/.test(next?.text ?? '');
  if (isNamespace && declaresValues(tokens, at + 2))
    return 'Namespaces are not supported. Declare their contents at the top level.';
  return undefined;
}

/** Returns the words of each statement that names a module, which is the last word. */
function importStatements(tokens: readonly Token[]): { start: number; words: string[] }[] {
  return tokens.flatMap(({ text, isType }, at) => {
    if (isType || !/^['"]/.test(text) || !/^(?:from|import)$/.test(tokens[at - 1]?.text ?? ''))
      return [];
    const before = tokens.slice(0, at);
    const first = before.findLast((token) => token.text === 'import' || token.text === 'export');
    if (first === undefined) return [];
    const words = before.slice(before.indexOf(first)).map((token) => token.text);
    return [{ start: first.start, words: [...words, text.slice(1, -1)] }];
  });
}

function importError(source: string, start: number, words: readonly string[]): LoadError {
  const detail =
    `Cannot import "${words.at(-1)}". ` +
    'A solution is a single file, and "import type" is the only kind of import.';
  return errorAt(source, start, 'import', detail);
}

/** A statement without an effect, for which QuickJS records a position. */
const MARKER = ";''.length;";

/** After these, a loop may be the single body of a statement or have a label. */
const BEFORE_BODY = new Set([')', 'else', 'do', ':']);

/** Whether a block follows the parentheses that open at `start`. */
function hasBlock(tokens: readonly Token[], start: number): boolean {
  let depth = 0;
  for (let at = start; at < tokens.length; at++) {
    const text = tokens[at]?.text;
    if (text === '(') depth++;
    if (text === ')' && --depth === 0) return tokens[at + 1]?.text === '{';
  }
  return false;
}

/**
 * Inserts a marker in front of each `for` and `while` loop where that cannot change the code.
 * QuickJS reports the last source position before the point where it was interrupted. After a jump
 * to the top of a loop, that is the statement before the loop, which may be far away.
 */
function markLoops(code: string, tokens: readonly Token[]): string {
  const keywords = new Map(
    tokenize('do for (;;); while (0)').map(({ text, type }) => [text, type]),
  );
  const is = (token: Token, keyword: string): boolean => token.type === keywords.get(keyword);
  const hasDoWhile = tokens.some((token) => is(token, 'do'));
  let marked = '';
  let copied = 0;
  for (const [at, token] of tokens.entries()) {
    const isLoop =
      is(token, 'for') || (is(token, 'while') && (!hasDoWhile || hasBlock(tokens, at)));
    if (!isLoop || BEFORE_BODY.has(tokens[at - 1]?.text ?? '')) continue;
    marked += code.slice(copied, token.start) + MARKER;
    copied = token.start;
  }
  return marked + code.slice(copied);
}

function prepare(original: string): PreparedSource | LoadError {
  const tokens = tokenize(original);
  for (const [at, token] of tokens.entries()) {
    const advice = nonErasable(tokens, token, at);
    if (advice !== undefined) return errorAt(original, token.start, 'syntax', advice);
  }
  // Sucrase drops unused imports. That is right only for those that name types.
  for (const { start, words } of importStatements(tokens)) {
    if (!words.includes('type') && words.at(-1) !== 'build-raft')
      return importError(original, start, words);
  }
  const { code } = transform(original, { transforms: ['typescript'], disableESTransforms: true });
  const remaining = tokenize(code);
  for (const { start, words } of importStatements(remaining))
    return importError(code, start, words);
  const names = remaining
    .filter(({ role, scopeDepth }) => TOP_LEVEL_ROLES.has(role) && scopeDepth === 0)
    .map(({ text }) => text);
  return { type: 'ok', original, code: markLoops(code, remaining), names };
}

function parses(source: string): boolean {
  try {
    tokenize(source);
    return true;
  } catch {
    return false;
  }
}

export function prepareSource(
  source: string,
): PreparedSource | { readonly type: 'error'; readonly error: LoadError } {
  const original = source.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  try {
    const result = prepare(original);
    return 'kind' in result ? { type: 'error', error: result } : result;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const detail = error.message.replace(/ \(\d+:\d+\)$/, '');
    const offset = 'pos' in error && typeof error.pos === 'number' ? error.pos : undefined;
    return {
      type: 'error',
      error:
        offset === undefined
          ? { kind: 'syntax', detail }
          : blameFullWidth(
              original,
              findMissingBrace(original, parses) ?? errorAt(original, offset, 'syntax', detail),
            ),
    };
  }
}
