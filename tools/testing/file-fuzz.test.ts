/**
 * Fuzzes the file readers: any input must give a result or an error value, never an exception or a
 * hang.
 */
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#base/testing/sampling.ts';
import { FILE_READERS } from './file-readers.ts';

/** `npm run fuzz` sets a seed, and then more and longer inputs are tried. */
const IS_LONG = process.env['PROPERTY_SEED'] !== undefined;
/**
 * Bytes of a repetitive insertion: enough to overflow the stack, or to turn quadratic time into a
 * hang.
 */
const FLOOD_BYTES = IS_LONG ? 1_000_000 : 40_000;
/** Only detects hangs, even on a heavily loaded machine. */
const WATCHDOG_MS = 120_000;

const TOKENS = [
  ...'\n\r\t "\'`\\#:;,.-/*&|=!<[{(9aé'.split(''),
  '$(',
  '${',
  '{"a":',
  '"\\',
  'a ',
  '1 ',
  '#a ',
];
const WORDS = [
  '__proto__',
  'constructor',
  '18446744073709551615',
  '-1',
  '1e999',
  'null',
  '[]',
  '{}',
  '',
];
const BRACKETS = [
  ['[', ']'],
  ['{"a":', '}'],
  ['(', ')'],
  ['$(', ')'],
] as const;

const position = fc.noBias(fc.nat());
const bytesEdit = fc.oneof(
  fc.record({
    type: fc.constant('overwrite'),
    position,
    bytes: fc.uint8Array({ minLength: 1, maxLength: 8 }),
  }),
  fc.record({ type: fc.constant('delete'), position, length: fc.oneof(fc.nat(40), fc.nat()) }),
  fc.record({ type: fc.constant('word'), position, word: fc.constantFrom(...WORDS) }),
);
const floodEdit = fc.oneof(
  fc.record({ type: fc.constant('flood'), position, token: fc.constantFrom(...TOKENS) }),
  fc.record({ type: fc.constant('repeat'), position, length: fc.integer({ min: 1, max: 16 }) }),
  fc.record({ type: fc.constant('nest'), position, brackets: fc.constantFrom(...BRACKETS) }),
);
type Edit = typeof bytesEdit | typeof floodEdit extends fc.Arbitrary<infer T> ? T : never;

function mutate(file: Buffer, edit: Edit): Buffer {
  if (file.length === 0) return file;
  const at = edit.position % file.length;
  const splice = (start: number, length: number, inserted: Uint8Array): Buffer =>
    Buffer.concat([file.subarray(0, start), inserted, file.subarray(start + length)]);
  const replaceWord = (text: string): Buffer => {
    const words = [...file.toString('latin1').matchAll(/"\w*"|\w+/g)];
    const word = words[edit.position % words.length];
    return splice(word?.index ?? at, word?.[0].length ?? 0, Buffer.from(text));
  };
  switch (edit.type) {
    case 'overwrite':
      return splice(at, edit.bytes.length, edit.bytes);
    case 'delete':
      return splice(at, edit.length, Buffer.alloc(0));
    case 'word':
      return replaceWord(edit.word);
    case 'flood':
      return splice(at, 0, Buffer.alloc(FLOOD_BYTES, edit.token));
    case 'repeat':
      return splice(at, 0, Buffer.alloc(FLOOD_BYTES, file.subarray(at, at + edit.length)));
    case 'nest': {
      const [open, close] = edit.brackets;
      const depth = Math.floor(FLOOD_BYTES / (open.length + close.length));
      return replaceWord(`${open.repeat(depth)}1${close.repeat(depth)}`);
    }
  }
}

/**
 * Runs `read` under Node's watchdog thread, which, unlike a test timeout, can interrupt a loop or a
 * regex.
 */
const withWatchdog = (read: () => unknown, timeout = WATCHDOG_MS): unknown =>
  runInNewContext('read()', { read }, { timeout });

it('the watchdog interrupts catastrophic backtracking', () => {
  expect(() => withWatchdog(() => /^(?:\s*(?:#.*)?\n)*lesson:/.test('\n'.repeat(100)), 50)).toThrow(
    'timed out',
  );
});

describe.each(FILE_READERS)('$name', ({ samples, accepts }) => {
  const survives = (edits: fc.Arbitrary<Edit[]>, numRuns: number): Promise<void> =>
    fc.assert(
      fc.property(fc.nat(samples.length - 1), edits, (sample, list) => {
        const file = list.reduce(mutate, samples[sample] ?? Buffer.alloc(0));
        expect(withWatchdog(() => accepts(file))).toBeTypeOf('boolean');
      }),
      // Shrinking a hang would wait for the watchdog at every step.
      { numRuns: sampleSize(numRuns), endOnFailure: true },
    );

  it('accepts the unchanged samples', () =>
    expect(samples.filter((sample) => !accepts(sample)).map(String)).toEqual([]));
  it('survives damaged input', () =>
    survives(fc.array(bytesEdit, { minLength: 1, maxLength: 3 }), IS_LONG ? 1000 : 50));
  it('survives long repetitive input', () => survives(fc.tuple(floodEdit), IS_LONG ? 100 : 20));
});

const DEEP = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;

it.each([
  ['run files', 'a deeply nested format number', `{"etcd-playground run":${DEEP}}`],
  ['run files', 'deeply nested options', `{"etcd-playground run":1,"options":${DEEP}}`],
  ['progress files', 'a deeply nested format number', `{"etcd-playground course":${DEEP}}`],
  ['logs', 'a deeply nested field', `{"msg": "a", "field": ${DEEP}}\n`],
  ['logs', 'a journal message that is not a list of bytes', '{"MESSAGE":[{"toString":1}]}\n'],
  ['scenarios', 'an endless pipeline', `echo hello${' | cat'.repeat(150_000)}\nexpect hello`],
  [
    'scenarios',
    'an unclosed quote before many lines',
    `echo "${'\netcdctl put a 1'.repeat(90_000)}`,
  ],
])('%s: rejects %s', (name, _problem, text) => {
  const reader = FILE_READERS.find((each) => each.name === name);
  expect(withWatchdog(() => reader?.accepts(Buffer.from(text)))).toBe(false);
});
