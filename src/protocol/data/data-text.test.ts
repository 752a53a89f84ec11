/** Tests the formatting of bytes, keys and transactions in the data views. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { utf8, prefixEnd } from '#base/bytes.ts';
import {
  byteId,
  hexDump,
  isPrefix,
  prettyJson,
  shellWord,
  showBytes,
  showLine,
  decodePrintable,
} from '#protocol/data/byte-text.ts';
import { listRows, treeRows } from '#protocol/data/key-tree.ts';
import { gatewayLine, needsGateway, parseGatewayTxn, txnJson } from '#protocol/data/txn-json.ts';
import { parseTxnResult, txnInput, txnLine, type Txn } from '#protocol/data/txn-text.ts';

describe('byte formatting', () => {
  it('shows text as is and escapes binary data', () => {
    expect(showBytes(utf8('键 = 1'))).toBe('键 = 1');
    expect(decodePrintable(Uint8Array.of(0xff, 0x41))).toBeUndefined();
    expect(showBytes(Uint8Array.of(0xff, 0x41))).toBe('\\xffA');
    expect(showBytes(Uint8Array.of(0x1b, 0x5b))).toBe('\\x1b[');
    expect(showLine(utf8('a\nb'))).toBe('a⏎b');
    expect(hexDump(utf8('abcdefghi'))).toBe(
      '0000  61 62 63 64 65 66 67 68  abcdefgh\n0008  69                       i',
    );
  });

  it('pretty-prints only JSON objects and arrays', () => {
    expect(prettyJson(utf8('{"a":1}'))).toBe('{\n  "a": 1\n}');
    expect(prettyJson(utf8('12'))).toBeUndefined();
    expect(prettyJson(utf8('{a}'))).toBeUndefined();
  });

  it('quotes bytes as shell words', () => {
    expect(shellWord(utf8('/a/b'))).toBe('/a/b');
    expect(shellWord(utf8(''))).toBe("''");
    expect(shellWord(utf8("it's $HOME"))).toBe(`'it'\\''s $HOME'`);
    expect(shellWord(Uint8Array.of(0xff, 0x27, 0x61))).toBe("$'\\xff\\x27a'");
  });

  it('count as text when they contain a real U+FFFD', () => {
    expect(decodePrintable(utf8('a\ufffd'))).toBe('a\ufffd');
  });

  it('show invisible characters in a command', () => {
    expect(shellWord(utf8('\ufeffa'))).toBe(String.raw`$'\xef\xbb\xbfa'`);
  });

  it('have different IDs when they differ only after a long prefix', () => {
    expect(byteId(utf8(`${'k'.repeat(5000)}a`))).not.toBe(byteId(utf8(`${'k'.repeat(5000)}b`)));
  });

  it('distinguishes a prefix range from other ranges', () => {
    expect(isPrefix(utf8('ab'), prefixEnd(utf8('ab')))).toBe(true);
    expect(isPrefix(Uint8Array.of(0x61, 0xff), utf8('b'))).toBe(true);
    expect(isPrefix(utf8('ab'), utf8('ad'))).toBe(false);
    expect(prefixEnd(Uint8Array.of(0x61, 0xff))).toEqual(utf8('b'));
    expect(prefixEnd(Uint8Array.of(0xff))).toEqual(Uint8Array.of(0));
  });
});

describe('key tree', () => {
  const names = ['/a/b/1', '/a/b/2', '/a/c', 'plain', 'x/'];
  const shown = (isOpen: (path: string) => boolean): readonly string[] =>
    treeRows(names, isOpen).map(
      (row) =>
        `${'  '.repeat(row.level - 1)}${row.name}${row.index === undefined ? ` (${row.count})` : ''} ${row.place}/${row.siblings}`,
    );

  it('splits keys at slashes and counts descendants', () => {
    expect(shown(() => true)).toEqual([
      '/a/ (3) 1/3',
      '  b/ (2) 1/2',
      '    1 1/2',
      '    2 2/2',
      '  c 2/2',
      'plain 2/3',
      'x/ 3/3',
    ]);
  });

  it('hides the contents of collapsed folders', () => {
    expect(shown((path) => path === '/a/')).toEqual([
      '/a/ (3) 1/3',
      '  b/ (2) 1/2',
      '  c 2/2',
      'plain 2/3',
      'x/ 3/3',
    ]);
    expect(shown(() => false)).toEqual(['/a/ (3) 1/3', 'plain 2/3', 'x/ 3/3']);
  });

  it("preserves each key's list index", () => {
    expect(treeRows(names, () => true).flatMap(({ index }) => index ?? [])).toEqual([
      0, 1, 2, 3, 4,
    ]);
    expect(listRows(names).map(({ name }) => name)).toEqual(names);
  });
});

describe('transaction formatting', () => {
  const txn: Txn = {
    compares: [
      { target: 'value', key: 'say "hi"', relation: '!=', operand: 'a\\b' },
      { target: 'lease', key: 'k', relation: '=', operand: '0' },
    ],
    success: [
      { type: 'put', key: 'k', value: 'two words', prefix: false },
      { type: 'get', key: '/a', value: '', prefix: true },
    ],
    failure: [],
  };

  it('writes etcdctl input as three lists, each followed by an empty line', () => {
    expect(txnInput(txn)).toBe(
      [
        'value("say \\"hi\\"") != "a\\\\b"',
        'lease("k") = "0"',
        '',
        'put k "two words"',
        'get --prefix /a',
        '',
        '',
      ].join('\n'),
    );
    expect(txnLine('etcdctl txn', txn)).toMatch(/^etcdctl txn <<'EOF'\n[\s\S]*\nEOF$/);
  });

  const nested: Txn = {
    compares: [{ target: 'create', key: 'a/', relation: '>', operand: '0', prefix: true }],
    success: [
      {
        type: 'txn',
        txn: {
          compares: [],
          success: [{ type: 'put', key: 'it’s', value: "'x'", prefix: false }],
          failure: [],
        },
      },
    ],
    failure: [{ type: 'del', key: '', value: '', prefix: true }],
  };

  it('uses the JSON gateway for nested transactions and prefix compares', () => {
    expect(needsGateway(txn)).toBe(false);
    expect(needsGateway(nested)).toBe(true);
    expect(txnJson(nested)).toEqual({
      compare: [
        {
          target: 'CREATE',
          result: 'GREATER',
          key: 'YS8=',
          range_end: 'YTA=',
          create_revision: '0',
        },
      ],
      success: [
        {
          request_txn: {
            compare: [],
            success: [{ request_put: { key: 'aXTigJlz', value: 'J3gn' } }],
            failure: [],
          },
        },
      ],
      failure: [{ request_delete_range: { key: 'AA==', range_end: 'AA==' } }],
    });
    expect(gatewayLine('http://127.0.0.1:2379/', nested)).toMatch(
      /^curl -s http:\/\/127\.0\.0\.1:2379\/v3\/kv\/txn -d '\{[^']*\}'$/,
    );
  });

  it('formats a gateway response as etcdctl would', () => {
    const answer = {
      header: { revision: '3' },
      succeeded: true,
      responses: [
        { response_txn: { responses: [{ response_put: { header: {} } }] } },
        { response_range: { kvs: [{ key: 'YQ==', value: 'Yg==' }] } },
        { response_delete_range: { deleted: '2' } },
      ],
    };
    expect(parseGatewayTxn(JSON.stringify(answer))).toEqual({
      branch: 'success',
      text: 'FAILURE\n\nOK\n\na\nb\n\n2',
    });
    expect(parseGatewayTxn(JSON.stringify({ header: {} }))).toEqual({
      branch: 'failure',
      text: '',
    });
    expect(
      parseGatewayTxn('{"error":"etcdserver: duplicate key given in txn request","code":3}'),
    ).toBeUndefined();
    expect(parseGatewayTxn('curl: (7) Failed to connect')).toBeUndefined();
  });

  it('reads the branch taken from the first word of the output', () => {
    expect(parseTxnResult('SUCCESS\n\nOK\n')).toEqual({ branch: 'success', text: 'OK' });
    expect(parseTxnResult('FAILURE\n\nk\nv\n')).toEqual({ branch: 'failure', text: 'k\nv' });
    expect(parseTxnResult('Error: etcdserver: request timed out\n')).toBeUndefined();
  });
});

describe('formatted JSON', () => {
  it('keeps large integers, trailing zeros, escapes and duplicate keys', () => {
    expect(
      prettyJson(utf8('{"id":7587869165435862017,"price":1.10,"a":"\\u00e9, {","a":[ ]}')),
    ).toBe('{\n  "id": 7587869165435862017,\n  "price": 1.10,\n  "a": "\\u00e9, {",\n  "a": []\n}');
  });

  it('matches the layout of JSON.stringify', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.jsonValue({ stringUnit: 'grapheme-ascii' })),
        fc.constantFrom('', '\t'),
        (value, indent) => {
          expect(prettyJson(utf8(JSON.stringify(value, undefined, indent)))).toBe(
            JSON.stringify(value, undefined, 2),
          );
        },
      ),
    );
  });
});
