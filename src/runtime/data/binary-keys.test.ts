/**
 * Arbitrary bytes on every route between the data views, the simulated shell, files and shared
 * runs.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#base/testing/sampling.ts';
import { runToFile, encodeLink } from '#runtime/share/export-run.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import {
  encodeLossless,
  concatBytes,
  fromUtf8,
  decodeLossless,
  utf8,
  prefixEnd,
  type Bytes,
} from '#base/bytes.ts';
import { anyArgument, anyBytes, anyKey } from '#base/testing/any-bytes.ts';
import { base64 } from '#base/text/base64.ts';
import { hexEscapes } from '#base/text/byte-escapes.ts';
import { keysToScenario } from '#sim/scenario/keys-to-scenario.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { shellWord } from '#protocol/data/byte-text.ts';
import { compareAndSwapLine, deleteLine, putLine, watchLine } from '#protocol/data/key-commands.ts';
import { txnLine } from '#protocol/data/txn-text.ts';

const RUNS = { numRuns: sampleSize(30) };
const LIST = "etcdctl get '' --prefix -w json";
const etcdctl = (...words: readonly string[]): string => ['etcdctl', ...words].join(' ');

type Pairs = readonly { readonly key: string; readonly value?: string }[];

const pair = (key: Bytes, value: Bytes): Pairs[number] => ({
  key: base64(key),
  value: base64(value),
});

function parsePairs(json: string): Pairs {
  const { kvs = [] } = JSON.parse(json) as { kvs?: Pairs }; // the output of `etcdctl get -w json`
  return kvs.map(({ key, value = '' }) => ({ key, value }));
}

function cluster() {
  const lab = new ShellFixture();
  const run = (line: string): string => {
    const { stdout, stderr, code } = lab.line(line);
    expect({ line, stderr, code }).toEqual({ line, stderr: '', code: 0 });
    return stdout;
  };
  /** Returns the whole key space, and empties it. */
  const drain = (): Pairs => {
    const pairs = parsePairs(run(LIST));
    run("etcdctl del '' --prefix");
    return pairs;
  };
  return { lab, run, drain };
}

describe('commands of the data views', () => {
  it('put and delete exactly the given bytes', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyKey, anyBytes, (key, value) => {
        const longer = concatBytes([key, Uint8Array.of(0)]);
        run(putLine(etcdctl, key, value));
        run(putLine(etcdctl, longer, value));
        run(deleteLine(etcdctl, longer));
        expect(drain()).toEqual([pair(key, value)]);
        run(putLine(etcdctl, key, value));
        run(deleteLine(etcdctl, key));
        expect(drain()).toEqual([]);
      }),
      RUNS,
    );
  });

  it('compare and swap exactly the given bytes', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyKey, anyBytes, anyBytes, (key, first, second) => {
        const swap = (value: Bytes, modRevision: number): string =>
          run(compareAndSwapLine(etcdctl, { key, value, lease: '', modRevision }));
        swap(first, 0);
        expect(swap(second, 0)).toBe('FAILURE\n');
        const listed = run(LIST);
        expect(parsePairs(listed)).toEqual([pair(key, first)]);
        swap(second, Number(/"mod_revision":(\d+)/.exec(listed)?.[1]));
        expect(drain()).toEqual([pair(key, second)]);
      }),
      { numRuns: sampleSize(200) },
    );
  });

  it('attach any key to a newly granted lease', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyKey, anyBytes, (key, value) => {
        run(
          `ID=$(etcdctl lease grant 60 | cut -d' ' -f2) && ${putLine(etcdctl, key, value, '$ID')}`,
        );
        expect(JSON.parse(run('etcdctl lease timetolive $ID --keys -w json'))).toMatchObject({
          keys: [base64(key)],
        });
        expect(drain()).toEqual([pair(key, value)]);
      }),
      RUNS,
    );
  });

  it.each(['a', '-a', '--prefix \udcff', 'a\udcff', 'a\0b'])('watch the key %j', (text) => {
    const { lab } = cluster();
    const key = encodeLossless(text);
    const { printed } = lab.begin(watchLine(etcdctl, key, ['--prev-kv']), undefined);
    lab.pass(100);
    lab.finish(
      lab.session.run({
        text: putLine(etcdctl, key, utf8('v')),
        stdin: '',
        say: () => undefined,
        beside: 'put',
      }),
    );
    lab.pass(100);
    expect(printed().all).toBe(`PUT\n${fromUtf8(key)}\nv\n`);
  });

  it('keep line breaks and leading dashes in a transaction', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyKey.map(fromUtf8), anyBytes.map(fromUtf8), (key, value) => {
        const put = { type: 'put', key, value, prefix: false } as const;
        run(txnLine('etcdctl txn', { compares: [], success: [put], failure: [] }));
        const compares = [{ target: 'value', key, relation: '=', operand: value }] as const;
        expect(run(txnLine('etcdctl txn', { compares, success: [], failure: [] }))).toBe(
          'SUCCESS\n',
        );
        expect(drain()).toEqual([pair(utf8(key), utf8(value))]);
      }),
      RUNS,
    );
  });
});

describe('the shell', () => {
  it('passes any value through printf, echo, pipes and files', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyKey, (value) => {
        const hex = hexEscapes(decodeLossless(value));
        const octal = Array.from(value, (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(
          '',
        );
        run(
          `printf '${hex}' | etcdctl put a; echo -ne '${hex}' > f; etcdctl put b < f; printf '${octal}' | cat | etcdctl put c`,
        );
        expect(drain()).toEqual(['a', 'b', 'c'].map((key) => pair(utf8(key), value)));
      }),
      RUNS,
    );
  });

  it('passes any argument through variables, substitutions and child shells', async () => {
    const { run, drain } = cluster();
    await fc.assert(
      fc.property(anyArgument, (key) => {
        const word = shellWord(key);
        run(
          `k=$(printf %s. ${word}); eval "v=$(printf %q ${word})"; sh -c 'etcdctl put -- "$1" "$2"' sh "\${k%.}" "$v"`,
        );
        expect(drain()).toEqual([pair(key, key)]);
      }),
      RUNS,
    );
  });

  it('computes range ends from bytes', async () => {
    const { run } = cluster();
    run('etcdctl role add r');
    await fc.assert(
      fc.property(anyArgument, (key) => {
        run(`etcdctl role grant-permission --prefix -- r read ${shellWord(key)}`);
        const perm = [{ key: base64(key), range_end: base64(prefixEnd(key)) }];
        expect(JSON.parse(run('etcdctl role get r -w json'))).toMatchObject({ perm });
        run(`etcdctl role revoke-permission --prefix -- r ${shellWord(key)}`);
      }),
      RUNS,
    );
  });

  it('accepts raw bytes in the name of a v2 user', () => {
    const lab = new ShellFixture({ enableV2: true });
    expect(lab.line(String.raw`ETCDCTL_API=2 etcdctl user remove $'a\xff'`).stderr).toContain(
      'does not exist',
    );
  });

  it('distinguishes a raw byte from U+FFFD in a condition', () => {
    const { lab, run } = cluster();
    run(String.raw`etcdctl put $'a\xff\n' $'\xfe'`);
    expect(lab.line(String.raw`play until key $'a\xff\n' = $'\xfe' --within 1s`)).toMatchObject({
      code: 0,
      stderr: '',
    });
    expect(lab.line(`play until key $'a\\xff\\n' = '\ufffd' --within 1s`).code).toBe(1);
  });
});

describe('a run with arbitrary bytes', () => {
  const anyPairs = fc.uniqueArray(fc.record({ key: anyKey, value: anyBytes }), {
    minLength: 5,
    selector: ({ key }) => base64(key),
  });

  it('survives links, run files and scenario files', async () => {
    await fc.assert(
      fc.property(anyPairs, (pairs) => {
        const { lab, run } = cluster();
        for (const { key, value } of pairs) {
          run(putLine(etcdctl, key, value));
          run(`printf '${hexEscapes(decodeLossless(key))}' | tee f | etcdctl put input`);
        }
        const spec = lab.sim.spec();
        const given = { spec: { commands: spec.commands } };
        expect(parseSharedRun(encodeLink(spec))).toMatchObject({ run: given });
        expect(parseSharedRun(fromUtf8(utf8(runToFile(spec))))).toMatchObject({ run: given });
        expect(
          loadScenario('saved.play', fromUtf8(utf8(formatRunAsScenario(lab.sim))), PROGRAMS),
        ).toMatchObject(given);
      }),
      { numRuns: sampleSize(5) },
    );
  });

  it('can start from a copy or snapshot of a real cluster', async () => {
    await fc.assert(
      fc.property(anyPairs, (keys) => {
        const { text } = keysToScenario({ keys, bytesMax: Infinity, voters: 1, version: '' });
        const loaded = loadScenario('copy.play', `${text}${LIST}\n`, PROGRAMS);
        if (loaded.type === 'error') throw new Error(loaded.message);
        const listed = parsePairs(loaded.printed.slice(loaded.printed.lastIndexOf('{"header"')));
        expect(new Set(listed)).toEqual(new Set(keys.map(({ key, value }) => pair(key, value))));
      }),
      { numRuns: sampleSize(5) },
    );
  });
});
