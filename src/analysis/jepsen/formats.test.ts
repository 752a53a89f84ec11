/**
 * Tests for real-world history formats: Jepsen's multi-register and etcd tests, its logs, and JSON
 * from other tools.
 */
import { describe, expect, it } from 'vitest';

import { checkHistoryFile, type HistoryCheckOptions } from '#analysis/jepsen/check-history-file.ts';
import { readJepsenLog } from '#analysis/jepsen/edn.ts';
import { formatClientOperation } from '#analysis/jepsen/format-operation.ts';

/** Returns the parse error, the minimal non-linearizable part, or the verdict. */
function judge(text: string, wanted: HistoryCheckOptions = {}): string | readonly string[] {
  const judged = checkHistoryFile(text, wanted);
  if (judged.type === 'error') return `line ${judged.line}: ${judged.message}`;
  return judged.verdict.type === 'not linearizable'
    ? judged.verdict.part.map(formatClientOperation)
    : judged.verdict.type;
}

/**
 * Builds EDN from events written as `TYPE PROCESS F VALUE`. `more` adds fields such as a time or
 * index.
 */
const edn = (more: string, ...events: readonly string[]): string =>
  events
    .map((event) => {
      const [, type, process, f, value] = /^(\S+) (\S+) (\S+) ?(.*)$/.exec(event) ?? [];
      return `{:type :${type}, :f :${f}, :value ${value === '' ? 'nil' : value}, :process ${process}${more}}`;
    })
    .join('\n');

const KEYED = [
  'invoke 0 write [0 3]',
  'invoke 2 write [1 4]',
  'ok 0 write [0 3]',
  'ok 2 write [1 4]',
  'info :nemesis start-partition [:isolated {"n1" #{"n2"}}]',
  'invoke 0 cas [0 [3 1]]',
  'info 0 cas [0 [3 1]]',
  'invoke 1 read [0 nil]',
  'ok 1 read [0 1]',
  'invoke 7 read [1 nil]',
] as const;

describe('keys embedded in values', () => {
  it('are treated as separate registers', () => {
    expect(judge(edn(', :time 12, :error :timeout', ...KEYED, 'ok 7 read [1 4]'))).toBe(
      'linearizable',
    );
    expect(judge(edn('', ...KEYED, 'ok 7 read [1 3]'))).toEqual([
      'process 7: read 1 → 3, line 10 to 11',
    ]);
  });

  it('support tags and a three-element compare-and-set', () => {
    const text = edn(
      '',
      'invoke 0 write ["a" 1]',
      'ok 0 write ["a" 1]',
      'invoke 1 cas ["a" 1 2]',
      'ok 1 cas ["a" 1 2]',
      'invoke 0 read ["a" nil]',
    );
    expect(judge(`${text}\n${edn('', 'ok 0 read ["a" 2]')}`)).toBe('linearizable');
    expect(judge(`${text}\n${edn('', 'ok 0 read ["a" 1]')}`)).toHaveLength(3);
    expect(
      judge(
        `${text.replaceAll('["a"', '#jepsen.independent.Tuple["a"')}\n${edn('', 'ok 0 read ["a" 2]')}`,
      ),
    ).toBe('linearizable');
  });

  it("support the per-key versions used by Jepsen's etcd tests", () => {
    const events = [
      'invoke 0 read [0 [nil nil]]',
      'ok 0 read [0 [nil nil]]',
      'invoke 0 write [0 [nil 3]]',
      'ok 0 write [0 [1 3]]',
      'invoke 1 cas [0 [nil [3 4]]]',
      'ok 1 cas [0 [2 [3 4]]]',
      'invoke 1 cas [0 [nil [3 2]]]',
      'fail 1 cas [0 [nil [3 2]]]',
      'invoke 0 read [0 [nil nil]]',
    ];
    expect(judge(edn('', ...events, 'ok 0 read [0 [2 4]]'))).toBe('linearizable');
    expect(judge(edn('', ...events, 'ok 0 read [0 [1 4]]'))).toHaveLength(3);
    // The same history for a single key, as Jepsen stores it alongside the full one.
    const alone = [...events, 'ok 0 read [0 [2 4]]'].map((event) =>
      event.replace(/\[0 (.*)\]$/, '$1'),
    );
    expect(judge(edn('', ...alone))).toBe('linearizable');
    expect(judge(edn('', ...alone.slice(0, -1), 'ok 0 read [3 4]'))).toHaveLength(3);
  });
});

describe('the minimal failing part', () => {
  const before = [
    'invoke 0 write 5',
    'ok 0 write 5',
    'invoke 0 write 1',
    'ok 0 write 1',
    'invoke 0 write 2',
    'ok 0 write 2',
  ];
  const stale = ['invoke 1 read', 'ok 1 read 1', 'invoke 0 write 1', 'ok 0 write 1'];

  it('includes the write that produced the stale value, not a later one', () => {
    expect(judge(edn('', ...before, ...stale))).toEqual([
      'process 0: write 1, line 3 to 4',
      'process 0: write 2, line 5 to 6',
      'process 1: read → 1, line 7 to 8',
    ]);
  });

  it('omits earlier operations in a versioned history', () => {
    let version = 0;
    const versioned = [...before, ...stale].map((event) => {
      const [type = '', , f = '', value] = event.split(' ');
      if (type === 'invoke')
        return f === 'read' ? 'invoke 1 read [nil nil]' : `invoke 0 write [nil ${value}]`;
      return f === 'read' ? 'ok 1 read [2 1]' : `ok 0 write [${++version} ${value}]`;
    });
    expect(judge(edn('', ...versioned))).toHaveLength(3);
  });
});

describe('transactions labeled as reads or writes', () => {
  const events = [
    'invoke 2 write [[:w 9 2]]',
    'ok 2 write [[:w 9 2]]',
    'invoke 3 read [[:r 9 nil] [:r 8 nil]]',
  ];
  it('are checked as transactions', () => {
    expect(judge(edn('', ...events, 'ok 3 read [[:r 9 2] [:r 8 nil]]'))).toBe('linearizable');
    expect(judge(edn('', ...events, 'ok 3 read [[:r 9 5] [:r 8 nil]]'))).toEqual([
      'process 3: read 9 → 5; read 8 → ?, line 3 to 4',
    ]);
  });
});

describe('a Jepsen log', () => {
  const log = (...lines: readonly string[]) =>
    lines
      .map((line) => `2023-04-11 10:21:17,635{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${line}`)
      .join('\n');
  const before = [
    '0\t:invoke\t:write\t3',
    '0\t:info\t:write\t3\t:timeout',
    ':nemesis\t:info\t:start\tnil',
    '1\t:invoke\t:read\tnil',
    '1\t:ok\t:read\t3',
  ];

  it('treats a compare-and-set that failed with an error as observing nothing', () => {
    const refused = ['5\t:invoke\t:cas\t[3 4]', '5\t:fail\t:cas\t[3 4]'];
    expect(judge(log(...before, ...refused))).toHaveLength(3);
    expect(
      judge(log(...before, ...refused.with(1, '5\t:fail\t:cas\t[3 4]\t[:not-found "no key"]'))),
    ).toBe('linearizable');
    expect(
      judge(
        log(
          ...before,
          ...refused.with(1, '5\t:fail\t:cas\t[3 4]\tConnection refused (os error 111)'),
        ),
      ),
    ).toBe('linearizable');
  });
});

describe.each([
  ['1', 1],
  ['[0 [1 2]]', [0, [1, 2]]],
  ['"a ] b"', 'a ] b'],
  ['#tuple [1 2]', [1, 2]],
  ['#{1}', [1]],
])('the logged value %s', (text, value) => {
  it.each([
    'Status{code=UNAVAILABLE, description=null, cause=x}',
    'UNAVAILABLE: io exception (foo',
    'error: "unterminated',
    '{:type :timeout, :description}',
    '#',
  ])('is read before the error %s', (error) => {
    for (const gap of ['\t', ' '])
      expect(
        readJepsenLog(`INFO jepsen.util - 3\t:info\t:write\t${text}${gap}${error}`),
      ).toMatchObject({
        events: [{ value, hasError: true }],
      });
  });
});

describe('operations without a response', () => {
  it('do not slow the search when they are equivalent or have no effect', () => {
    const lost = Array.from({ length: 60 }, (_, process) => [
      `invoke ${process + 9} ${process % 2 === 0 ? 'write 3' : 'read'}`,
    ]).flat();
    const answered = [
      'invoke 0 write 1',
      'ok 0 write 1',
      'invoke 1 write 2',
      'ok 1 write 2',
      'invoke 1 read',
      'ok 1 read 1',
    ];
    expect(judge(edn('', ...lost, ...answered))).toEqual([
      'process 0: write 1, line 61 to 62',
      'process 1: write 2, line 63 to 64',
      'process 1: read → 1, line 65 to 66',
    ]);
  });
});

describe('a value that was never written', () => {
  const events = [
    'invoke 0 write 3',
    'ok 0 write 3',
    'invoke 1 write 4',
    'ok 1 write 4',
    'invoke 1 read',
    'ok 1 read 7',
  ];
  it('is reported alone, regardless of the other operations', () => {
    expect(judge(edn('', ...events))).toEqual(['process 1: read → 7, line 5 to 6']);
  });

  it('is accepted if the initial value is unknown and nothing was written since', () => {
    expect(judge(edn('', ...events.slice(4)), { initial: ['?'] })).toBe('linearizable');
    expect(
      judge(edn('', ...events.slice(4), 'invoke 1 read', 'ok 1 read 8'), { initial: ['?'] }),
    ).toHaveLength(2);
    expect(judge(edn('', ...events), { initial: ['?'] })).not.toBe('linearizable');
  });

  it('is distinguished from nearby large integers', () => {
    const [one, other] = ['1768913364476147350', '1768913364476147351'];
    expect(
      judge(
        edn('', `invoke 0 write ${one}`, `ok 0 write ${one}`, 'invoke 0 read', `ok 0 read ${one}`),
      ),
    ).toBe('linearizable');
    expect(
      judge(
        edn(
          '',
          `invoke 0 write ${one}`,
          `ok 0 write ${one}`,
          'invoke 0 read',
          `ok 0 read ${other}`,
        ),
      ),
    ).toHaveLength(1);
  });
});

describe('JSON', () => {
  const put = { value: 1, key: 'x', op: 'put', end: 12, begin: 0, client: 3 };
  const get = (value: number) => ({
    client: 'b',
    note: 'more',
    begin: 15,
    end: 22,
    op: 'get',
    key: 'x',
    value,
  });
  it.each([
    [
      'in any order of the fields, with numbers',
      (...all: readonly unknown[]) => all.map((one) => JSON.stringify(one)).join('\n'),
    ],
    [
      'with room inside the braces',
      (...all: readonly unknown[]) =>
        all.map((one) => JSON.stringify(one).replace('{', '{ ')).join('\r\n'),
    ],
    ['as a list', (...all: readonly unknown[]) => JSON.stringify(all)],
    [
      'as a list, a line each',
      (...all: readonly unknown[]) =>
        `[\n${all.map((one) => JSON.stringify(one)).join(',\n')}\n]\n`,
    ],
    ['as a list over many lines', (...all: readonly unknown[]) => JSON.stringify(all, null, 2)],
  ])('%s', (_, write) => {
    expect(judge(write(put, get(1)))).toBe('linearizable');
    expect(judge(write(put, get(2)))).toHaveLength(1);
  });

  it('supports 19-digit timestamps', () => {
    const lines = [
      '"begin":1768913364454407050,"end":1768913364454407150,"op":"put"',
      '"begin":1768913364454417050,"end":1768913364454417150,"op":"get"',
    ];
    const text = (value: string) =>
      `{"client":"a","value":"1",${lines[0]}}\n{"client":"a","value":"${value}",${lines[1]}}`;
    expect(judge(text('1'))).toBe('linearizable');
    expect(judge(text('2'))).toEqual([
      'process a: read → "2", 1768913364454417050 to 1768913364454417150',
    ]);
  });

  it('supports Jepsen events', () => {
    const events = (value: number) =>
      [
        { index: 0, type: 'invoke', process: 0, f: 'write', value: 1 },
        { index: 1, type: 'ok', process: 0, f: 'write', value: 1 },
        { index: 2, type: 'info', process: 'nemesis', f: 'start', value: null },
        { index: 3, type: 'invoke', process: 1, f: 'read', value: null },
        { index: 4, type: 'ok', process: 1, f: 'read', value },
      ].map((event) => JSON.stringify(event));
    expect(judge(events(1).join('\n'))).toBe('linearizable');
    expect(judge(`[${events(2).join(',')}]`)).toHaveLength(1);
  });

  it.each([
    ['{"client":"c1","begin":0,"op":"jump"}', /^line 1: op: .*"jump"/],
    [
      '{"client":"c1","begin":"today","op":"put"}',
      'line 1: "begin" is "today", but must be a number',
    ],
    ['{"client":{},"begin":0,"op":"put"}', 'line 1: client: a string or a number'],
    ['{"client":"c1","op":"put"}', 'line 1: put has no "begin"'],
  ])('rejects %s and names the field', (text, message) => {
    expect(judge(text)).toMatch(message);
  });
});

describe('detects a stale read', () => {
  const events = [
    'invoke 0 write 1',
    'ok 0 write 1',
    'invoke 0 write 2',
    'ok 0 write 2',
    'invoke 1 read',
    'ok 1 read 1',
  ];
  const maps = edn('', ...events);

  it('in a single-line vector, as Clojure prints it', () => {
    expect(judge(`[${maps.replaceAll('\n', ' ')}]`)).toContain('process 1: read → 1, line 1 to 1');
  });

  it('with correct line numbers among comments and multiline maps', () => {
    const spread = maps.replaceAll('}', '\n :node "{"} ; }');
    expect(judge(`[#_{:no 1}\n${spread}\n]`)).toContain('process 1: read → 1, line 10 to 12');
    expect(judge(`${maps}\n{:type :inv`)).toBe(
      'line 7: the operation that starts here is not closed',
    );
  });

  it('in a full log, between the setup and the analysis', () => {
    const lines = events
      .map((event) => event.replace(/^(\S+) (\S+) /, 'INFO jepsen.util $2\t:$1\t:'))
      .join('\n');
    const log = `${'INFO jepsen.db Setting up\n'.repeat(300)}${lines}\n :op {:process 1 :type :ok :f :read :value 1}\n`;
    expect(judge(log)).toContain('process 1: read → 1, line 305 to 306');
  });
});

describe('values are compared exactly', () => {
  const writeThenRead = (written: string, read: string): string | readonly string[] =>
    judge(
      edn(
        '',
        `invoke 0 write ${written}`,
        `ok 0 write ${written}`,
        'invoke 1 read',
        `ok 1 read ${read}`,
      ),
      { initial: [undefined] },
    );

  it.each([
    ['{:a 1 :b 2}', '{:b 2 :a 1}'],
    ['{:id 7587869165435862017}', '{:id 7587869165435862017}'],
  ])('%s equals %s', (written, read) => {
    expect(writeThenRead(written, read)).toBe('linearizable');
  });

  it.each([
    ['7587869165435862017', '7587869165435862018'],
    ['{:tag "a" :val 1}', '{:tag "b" :val 1}'],
    ['{{:k 1} 1}', '{{:k 2} 1}'],
    ['{:__proto__ 1}', '{:__proto__ 2}'],
    ['#inst "2024-01-01"', '#inst "2025-01-01"'],
  ])('%s differs from %s', (written, read) => {
    expect(writeThenRead(written, read)).toBeInstanceOf(Array);
  });

  it('accepts a compound key with a 64-bit integer', () => {
    expect(judge(edn(', :key [7587869165435862017]', 'invoke 0 write 1', 'ok 0 write 1'))).toBe(
      'linearizable',
    );
  });
});

describe('extreme input gives an error', () => {
  it('for a deeply nested value', () => {
    const value = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
    expect(judge(`{"type":"invoke","process":0,"f":"write","value":${value}}`)).toBe(
      'line 1: a value is nested more than 64 levels deep',
    );
  });

  it('for a very long symbol', () => {
    expect(judge(edn('', `invoke 0 write ${'a'.repeat(5000)}`))).toBe(
      'line 1: the operation that starts here is not valid EDN',
    );
  });
});
