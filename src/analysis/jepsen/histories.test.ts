/** Tests for the meaning of each client history format and the resulting verdicts. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { MODELS } from '#analysis/jepsen/model.ts';
import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';
import { formatClientOperation } from '#analysis/jepsen/format-operation.ts';
import { toDisplayHistory } from '#analysis/jepsen/display-history.ts';
import { parseTypedValue } from '#analysis/jepsen/value.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

/** Returns the parse error, the minimal non-linearizable part, or the verdict. */
function judge(text: string): string | readonly string[] {
  const judged = checkHistoryFile(text);
  if (judged.type === 'error') return `line ${judged.line}: ${judged.message}`;
  return judged.verdict.type === 'not linearizable'
    ? judged.verdict.part.map(formatClientOperation)
    : judged.verdict.type;
}

/** Returns the result as the page receives it. */
const shown = (text: string) => toDisplayHistory(checkHistoryFile(text));

const json = (...lines: readonly unknown[]) => lines.map((line) => JSON.stringify(line)).join('\n');

describe("a history in the playground's JSON Lines format", () => {
  const put = { client: 'a', begin: 0, end: 1, op: 'put', key: 'x', value: '1' };
  it.each([
    [
      'a read of what was written',
      [put, { client: 'b', begin: 2, end: 3, op: 'get', key: 'x', value: '1' }],
    ],
    [
      'a delete of a key that is not there',
      [{ client: 'a', begin: 0, end: 1, op: 'delete', key: 'x' }],
    ],
    [
      'a delete of a key that is not there, which makes no revision',
      [
        { ...put, revision: 2 },
        { client: 'a', begin: 2, end: 3, op: 'delete', key: 'y', revision: 2 },
      ],
    ],
    [
      'revisions of a cluster that was in use before',
      [
        { ...put, revision: 1042 },
        { ...put, begin: 2, end: 3, revision: 1043 },
      ],
    ],
    [
      'a write that was refused',
      [
        { ...put, ok: false },
        { client: 'b', begin: 2, end: 3, op: 'get', key: 'x', value: null },
      ],
    ],
    [
      'several keys in one operation',
      [
        {
          client: 'a',
          begin: 0,
          end: 1,
          ops: [
            { op: 'put', key: 'x', value: '1' },
            { op: 'put', key: 'y', value: '2' },
          ],
        },
        {
          client: 'b',
          begin: 2,
          end: 3,
          ops: [
            { op: 'get', key: 'y', value: '2' },
            { op: 'get', key: 'x', value: '1' },
          ],
        },
      ],
    ],
    [
      'a write without an answer that was seen',
      [
        { ...put, end: null },
        { client: 'b', begin: 5, end: 6, op: 'get', key: 'x', value: '1' },
      ],
    ],
    [
      'revisions that count on',
      [
        { ...put, revision: 2 },
        { client: 'b', begin: 2, end: 3, op: 'get', key: 'x', value: '1', revision: 2 },
      ],
    ],
  ])('accepts %s', (_, lines) => {
    expect(judge(json(...lines))).toBe('linearizable');
  });

  it('rejects a stale read and reports the minimal failing part', () => {
    const lines = [
      put,
      { client: 'a', begin: 2, end: 3, op: 'put', key: 'x', value: '2' },
      { client: 'c', begin: 2, end: 9, op: 'put', key: 'y', value: '7' },
      { client: 'b', begin: 4, end: 5, op: 'get', key: 'x', value: '1' },
    ];
    expect(judge(json(...lines))).toEqual([
      'process a: write x "1", 0 to 1',
      'process a: write x "2", 2 to 3',
      'process b: read x → "1", 4 to 5',
    ]);
  });

  it.each([
    ['nothing', []],
    ['a delete that finds nothing', [{ client: 'b', begin: 2, end: 3, op: 'delete', key: 'y' }]],
    [
      'a comparison without an answer that cannot have held',
      [{ client: 'b', begin: 2, op: 'cas', key: 'x', expected: '7', value: '8' }],
    ],
  ])('rejects a skipped revision with %s in between', (_, between) => {
    const lines = [
      { ...put, revision: 1042 },
      ...between,
      { ...put, begin: 4, end: 5, revision: 1044 },
    ];
    expect(shown(json(...lines))).toMatchObject({ verdict: 'not linearizable' });
  });

  it.each([
    ['what was appended to a written value', 'put a, append b, get ab, put c, get a', 4],
    [
      'a value that was written twice',
      'put 1, put 2, get 1, put 3, put 4, put 3, get 3, put 5, put 3, get 3',
      2,
    ],
    ['what was deleted', 'put 1, put 2, get 1, put 3, put 4, put 5, delete, get', 2],
  ])('blames the faulty read rather than a read of %s', (_, script, wrong) => {
    const lines = script.split(', ').map((one, at) => {
      const [op, value = null] = one.split(' ');
      return { client: at, begin: 2 * at, end: 2 * at + 1, op, key: 'x', value };
    });
    expect(judge(json(...lines)).at(-1)).toMatch(`process ${wrong}: read`);
  });

  it('reaches a verdict on many concurrent appends in any order', () => {
    const appends = 'abcdefghijkl'
      .split('')
      .map((value) => ({ ...put, client: value, op: 'append', value }));
    const read = { client: 'z', begin: 2, end: 3, op: 'get', key: 'x', value: 'lkjihgfedcba' };
    expect(judge(json(...appends, read))).toBe('linearizable');
    expect(judge(json(...appends, { ...read, value: 'lk' }))).toHaveLength(4);
  });

  it('rejects a duplicate revision', () => {
    expect(
      judge(json({ ...put, revision: 2 }, { ...put, begin: 2, end: 3, revision: 2 })),
    ).toHaveLength(2);
  });

  it.each([
    [json({ ...put, begin: 5, end: 3 }), 'line 1: the end time (3) is before the start time (5)'],
    ['{"client":"a"', /^line 1: .*JSON/],
    [json(put, { ...put, op: 'jump' }), /^line 2: /],
  ])('rejects %s with its line number', (text, message) => {
    expect(judge(text)).toMatch(message);
  });
});

describe("a history in Jepsen's notation", () => {
  it('accepts a vector, a list, one map per line, records or a single line', () => {
    const events = [
      '{:process 0, :type :invoke, :f :write, :value 3}',
      '{:process 0, :type :ok, :f :write, :value 3}',
    ];
    for (const text of [
      `[${events.join('\n ')}]`,
      `(${events.join('\n ')})`,
      `${events.join('\n')}\n`,
      events.map((event) => `#jepsen.history.Op${event}`).join('\n'),
      `[${events.join(' ')}]`,
      events.join('\n').replaceAll(', ', ',\n '),
      '[2024-05-06 07:08:09] 0 :invoke :write 3\n[2024-05-06 07:08:10] 0 :ok :write 3',
      '{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil]]}\n{:process 0, :type :ok, :f :txn, :value [[:r 1 []]]}',
      `; written by hand\n${events.join('\r\n')}`,
    ])
      expect(judge(text), text).toBe('linearizable');
  });

  it('accepts log lines, where nil means no value', () => {
    const log = (...lines: readonly string[]) =>
      lines.map((line) => `INFO  jepsen.util - ${line.replaceAll(' ', '\t')}`).join('\n');
    expect(
      judge(log('0 :invoke :write 3', '0 :ok :write 3', '1 :invoke :read nil', '1 :ok :read nil')),
    ).toHaveLength(2);
    expect(
      judge(
        log(
          '0 :invoke :write 3',
          '0 :info :write :timed-out',
          '1 :invoke :read nil',
          '1 :ok :read nil',
        ),
      ),
    ).toBe('linearizable');
  });

  it.each([
    [
      '{:process 0, :type :begin, :f :write, :value 3}',
      'line 1: type is begin: expected invoke, ok, fail or info',
    ],
    ['[{:process 0, :type :invoke, :f :jump, :value 3}]', /^line 1: unknown operation jump/],
    ['[{:process 0, :type :invoke, :f :txn, :value [[:inc 1 2]]}]', /^line 1: unknown transaction/],
    ['hello', 'line 1: expected a list of operations, or one operation per line'],
    ['[]', 'line 1: the history contains no client operations'],
  ])('rejects %s with its line number', (text, message) => {
    expect(judge(text)).toMatch(message);
  });
});

describe('recorded histories', () => {
  // Third-party histories with known verdicts. They are optional, and not part of the repository.
  const folder = new URL('../../../../shared/histories/', import.meta.url);
  const read = (file: string): string => readFileSync(new URL(file, folder), 'utf8');

  it('match their known verdicts', FULL_RUN_ONLY, (context) => {
    skipIfMissing(context, {
      isMissing: !existsSync(folder),
      skipReason: 'the third-party client histories are not in ../shared/histories',
    });
    for (const row of nonEmpty(
      read('verdicts.tsv').match(/[^\r\n]+/g) ?? [],
      'rows in verdicts.tsv',
    )) {
      const [file = '', model, verdict] = row.split('\t');
      const judged = checkHistoryFile(read(file), {
        model: MODELS.find((name) => name === model) ?? 'register',
      });
      if (judged.type === 'error') throw new Error(`${file}:${judged.line}: ${judged.message}`);
      expect
        .soft(judged.verdict.type, `${file} as a ${model}`)
        .toBe(verdict === 'not' ? 'not linearizable' : verdict);
    }
  });
});

describe('a history on the page', () => {
  const write = (client: string, begin: number, end: number, value: string) => ({
    client,
    begin,
    end,
    op: 'put',
    key: 'x',
    value,
  });
  const read = (client: string, begin: number, end: number, value: string) => ({
    client,
    begin,
    end,
    op: 'get',
    key: 'x',
    value,
  });

  it('gives each operation of a linearizable history its position in the order', () => {
    const answer = shown(
      json(
        write('a', 0, 10, '1'),
        write('b', 1, 4, '2'),
        read('c', 5, 6, '2'),
        read('c', 7, 9, '1'),
      ),
    );
    expect(answer).toMatchObject({ verdict: 'linearizable', count: 4 });
    const places =
      answer.type === 'judged'
        ? answer.operations.map(({ text, revision }) => [revision, text])
        : [];
    expect(places.toSorted(([a], [b]) => Number(a) - Number(b)).map(([, text]) => text)).toEqual([
      'write x "2"',
      'read x → "2"',
      'write x "1"',
      'read x → "1"',
    ]);
  });

  it("keeps the file's timestamps and uses the initial value that the user typed", () => {
    const from = (typed: string) =>
      toDisplayHistory(
        checkHistoryFile(json(read('a', 17, 23, '1')), { initial: [parseTypedValue(typed)] }),
      );
    for (const typed of ['"1"', '?'])
      expect(from(typed)).toMatchObject({ verdict: 'linearizable' });
    for (const typed of ['1', 'nil'])
      expect(from(typed)).toMatchObject({
        verdict: 'not linearizable',
        operations: [{ place: { by: 'time', begin: '17', end: '23' } }],
      });
  });

  it('shows only the failing part and marks the stuck operations', () => {
    const answer = shown(
      json(
        write('a', 0, 1, '1'),
        write('a', 2, 3, '2'),
        read('b', 4, 5, '1'),
        read('b', 6, 7, '2'),
      ),
    );
    expect(answer).toMatchObject({ verdict: 'not linearizable', count: 4 });
    const operations = answer.type === 'judged' ? answer.operations : [];
    expect(operations.length).toBeLessThan(4);
    expect(operations.filter(({ isStuck }) => isStuck).map(({ text }) => text)).toEqual([
      'read x → "1"',
    ]);
  });
});
