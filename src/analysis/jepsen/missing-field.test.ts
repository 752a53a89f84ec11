import { expect, it } from 'vitest';

import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';
import { toDisplayHistory } from '#analysis/jepsen/display-history.ts';

const json = (...lines: readonly unknown[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const PUT = { client: 'a', begin: 0, end: 1, op: 'put', key: 'x', value: '1' };
const afterPut = (fields: object) =>
  json(PUT, { client: 'b', begin: 2, end: 3, key: 'x', ...fields });
const edn = (f: string, asked: string, answered: string, type = 'ok') =>
  `{:process 0 :type :invoke :f :${f} ${asked}}\n{:process 0 :type :${type} :f :${f} ${answered}}\n`;
const WRITE = edn('write', ':value 1', ':value 1');

it.each([
  [afterPut({ op: 'get', result: '0' }), 2, 'get has no "value" (unknown field: "result")'],
  [afterPut({ op: 'get' }), 2, 'get has no "value"'],
  [afterPut({ op: 'put', v: 1, n: 2 }), 2, 'put has no "value" (unknown fields: "v", "n")'],
  [afterPut({ op: 'append', end: null }), 2, 'append has no "value"'],
  [afterPut({ op: 'cas', expected: '1', to: 2 }), 2, 'cas has no "value" (unknown field: "to")'],
  [afterPut({ op: 'cas', value: '2', ok: false }), 2, 'cas has no "expected"'],
  [afterPut({ ops: [{ op: 'get', got: 1 }] }), 2, 'get has no "value" (unknown field: "got")'],
  [
    afterPut({ op: 'get', value: '0', end: undefined, finish: 3 }),
    2,
    'get has no "end" (unknown field: "finish")',
  ],
  [json({ ...PUT, end: undefined, finish: 1 }), 1, 'put has no "end" (unknown field: "finish")'],
  [
    edn('write', ':value 1', ':value 1', 'info'),
    1,
    'no operation finished, so there is no response to check',
  ],
  [
    afterPut({ op: 'get', value: null, key: undefined, k: 'y' }),
    2,
    'get has no "key" (unknown field: "k")',
  ],
  [
    afterPut({ op: 'put', value: 2, success: false }),
    2,
    'put has no "ok" (unknown field: "success")',
  ],
  [afterPut({ op: 'put', value: 2, status: 503 }), 2, 'put has no "ok" (unknown field: "status")'],
  [
    afterPut({ op: 'put', value: 2, error: 'no leader' }),
    2,
    'put has no "ok" (unknown field: "error")',
  ],
  [
    afterPut({ op: 'get', end: undefined, until: 3, got: 'a' }),
    2,
    'get has no "end" (unknown field: "until")',
  ],
  [json({ ...PUT, begin: undefined, start: 0 }), 1, 'put has no "begin" (unknown field: "start")'],
  [
    json({ ...PUT, begin: '2025-01-02T03:04:05Z' }),
    1,
    '"begin" is "2025-01-02T03:04:05Z", but must be a number, such as milliseconds since 1970',
  ],
  [
    json({ ...PUT, end: '2025-01-02' }),
    1,
    '"end" is "2025-01-02", but must be a number, such as milliseconds since 1970',
  ],
  [WRITE + edn('read', '', ':result 0'), 4, 'read has no "value" (unknown field: "result")'],
  [edn('write', ':val 1', ':val 1'), 1, 'write has no "value" (unknown field: "val")'],
  [edn('cas', ':from 1', ''), 1, 'cas has no "value" (unknown field: "from")'],
  [edn('cas', ':value 1', ':value 1'), 1, 'cas has no "value"'],
  [edn('txn', ':value [[:r 1 nil]]', ':out 1'), 2, 'txn has no "value" (unknown field: "out")'],
  ['INFO - 0 :invoke :read nil\nINFO - 0 :ok :read', 2, 'read has no "value"'],
  [
    json({ process: 0, type: 'invoke', f: 'read' }, { process: 0, type: 'ok', f: 'read', got: 1 }),
    2,
    'read has no "value" (unknown field: "got")',
  ],
])('gives no verdict on %s', (text, line, message) => {
  expect(checkHistoryFile(text)).toMatchObject({ type: 'error', line, message });
});

it.each([
  [afterPut({ op: 'get', value: '1', node: 'n1' }), 0, 0],
  [afterPut({ op: 'get', ok: false, error: 'no leader' }), 0, 0],
  [afterPut({ op: 'get', end: undefined, timeout: 5 }), 1, 0],
  [afterPut({ op: 'get', end: undefined, value: '', error: 'timeout' }), 1, 0],
  [afterPut({ op: 'delete' }), 0, 0],
  [afterPut({ op: 'put', value: 2, status: 'ok', error: null }), 0, 0],
  [afterPut({ op: 'put', value: 2, end: undefined, timeout_ms: 500, error: '504' }), 1, 0],
  [afterPut({ ops: [{ op: 'get', value: '1' }] }), 0, 0],
  [afterPut({ ok: false, ops: [{ op: 'cas', expected: '7', value: '8' }] }), 0, 0],
  [WRITE + edn('read', '', ':error :timeout', 'info'), 1, 0],
  [WRITE + edn('read', '', ':value nil :node "n1"'), 0, 1],
  [edn('txn', ':value [[:w 1 2]]', ''), 0, 0],
])('counts the unchecked operations of %s', (text, unknownOutcomes, nilReads) => {
  expect(toDisplayHistory(checkHistoryFile(text))).toMatchObject({
    verdict: 'linearizable',
    unknownOutcomes,
    nilReads,
  });
});
