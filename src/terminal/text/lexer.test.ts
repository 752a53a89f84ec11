import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeLossless } from '#base/bytes.ts';
import { anyBytes } from '#base/testing/any-bytes.ts';
import { quoteWord, quoteWords } from '#base/text/shell-quote.ts';
import { lex } from '#terminal/text/lexer.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';

const texts = (line: string, env?: Record<string, string>): unknown => {
  const r = lex(line, env === undefined ? undefined : (n) => env[n]);
  return r.type === 'ok' ? r.tokens.map((t) => (t.type === 'word' ? t.text : { op: t.text })) : r;
};

describe('lexer', () => {
  test('round-trips quoted words', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ unit: 'binary' })), (words) => {
        expect(texts(quoteWords(words))).toEqual(words);
        expect(texts(quoteWords(words), { x: 'expanded' })).toEqual(words);
      }),
    );
    expect(quoteWord('plain/key-1')).toBe('plain/key-1');
    expect(quoteWord("it's")).toBe("'it'\\''s'");
  });
  test('raw bytes are quoted as in bash and read back unchanged', async () => {
    expect(quoteWord('a\udcff')).toBe(String.raw`$'a\xff'`);
    expect(texts(String.raw`$'a\xff' $'\377' $'\xc3\xbf'`)).toEqual(['a\udcff', '\udcff', 'ÿ']);
    await fc.assert(
      fc.property(fc.array(anyBytes.map(decodeLossless)), (pieces) => {
        const words = [...pieces, pieces.join(''), '\udcc3\udcbf'];
        expect(texts(quoteWords(words))).toEqual(words);
      }),
    );
  });
  test('reads the escapes that earlier releases wrote to scenario files', () => {
    expect(texts(String.raw`$'a\udcff\u0000\u0080'`)).toEqual(['a\udcff\0\u0080']);
  });
  test('handles quotes, escapes, empty words and comments', () => {
    expect(texts(`put "key with space" 'a"b' c\\ d "" x"y"z "q\\"\\n" # comment`)).toEqual([
      'put',
      'key with space',
      'a"b',
      'c d',
      '',
      'xyz',
      'q"\\n',
    ]);
    expect(texts('get a#b #c')).toEqual(['get', 'a#b']);
  });
  test('recognizes operators without surrounding spaces', () => {
    expect(texts('a|b>>c;d&&e<>f&')).toEqual([
      'a',
      { op: '|' },
      'b',
      { op: '>>' },
      'c',
      { op: ';' },
      'd',
      { op: '&&' },
      'e',
      { op: '<>' },
      'f',
      { op: '&' },
    ]);
    expect(texts(`get "a|b" 'c>d'`)).toEqual(['get', 'a|b', 'c>d']);
  });
  test('expands variables outside single quotes and treats unset ones as empty', () => {
    expect(texts('--endpoints=$E "$E/${E}x" \'$E\' $NONE $', { E: 'h:1' })).toEqual([
      '--endpoints=h:1',
      'h:1/h:1x',
      '$E',
      '',
      '$',
    ]);
    expect(texts('$E')).toEqual(['$E']);
  });
  test('reports the column of an error', () => {
    expect(texts('put "abc')).toEqual({ type: 'error', message: 'missing closing "', column: 5 });
    expect(texts("  'x")).toMatchObject({ column: 3 });
    expect(texts('put a\\')).toMatchObject({ column: 6 });
    expect(texts('echo $(date)', {})).toMatchObject({ column: 6 });
  });
});

describe('scenario lines', () => {
  const body = (line: string): unknown => {
    const r = parseScenarioLine(line);
    return r.type === 'error' ? r : r.body;
  };
  test('parses times, job names, expectations and input', () => {
    expect(parseScenarioLine('@1500ms &w1 at etcd-2: etcdctl watch k')).toMatchObject({
      atMicros: 1_500_000,
      body: { type: 'command', name: 'w1', line: 'at etcd-2: etcdctl watch k' },
    });
    expect(parseScenarioLine('@2s play kill leader')).toMatchObject({
      atMicros: 2_000_000,
      body: { line: 'play kill leader' },
    });
    expect(parseScenarioLine('@1500 play heal')).toMatchObject({ type: 'error', column: 1 });
    expect(body('expect   OK  ')).toEqual({ type: 'expect', text: 'OK' });
    expect(body('expect-exit 128')).toEqual({ type: 'expect-exit', code: 128 });
    expect(body('wait w1')).toEqual({ type: 'wait', name: 'w1' });
    expect(body('signal w1 INT')).toEqual({ type: 'signal', name: 'w1', signal: 'INT' });
    expect(body('signal w1 HUP')).toMatchObject({ type: 'error' });
    expect(body('< get k # not a comment ')).toEqual({
      type: 'input',
      data: 'get k # not a comment \n',
    });
    expect(body('<')).toEqual({ type: 'input', data: '\n' });
    expect(body('# comment')).toEqual({ type: 'blank' });
    expect(body('&w1')).toMatchObject({ type: 'error' });
    expect(body('@1s "x')).toMatchObject({ type: 'command', open: true });
    expect(body('@1s x )')).toMatchObject({ type: 'error', column: 7 });
    expect(body('input w1 "a\\n"')).toEqual({ type: 'more-input', name: 'w1', data: 'a\n' });
    expect(body('input w1 end')).toEqual({ type: 'more-input', name: 'w1', data: undefined });
    expect(body('input w1 a')).toMatchObject({ type: 'error' });
  });
});
