import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { readRealSnapshot } from '#runtime/share/real-snapshot.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';

/**
 * Loads the output of `etcdctl snapshot save` for a release. It has 120 pods (one deleted), a key
 * that was put twice, a deleted key and a value with a quote.
 */
const snapshotOf = (release: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(
    gunzipSync(readFileSync(new URL(`testdata/etcd-${release}.db.gz`, import.meta.url))),
  );

const problemOf = (answer: SnapshotImportResult): string =>
  answer.type === 'error' ? answer.problem : answer.type;

describe.each([['3.4'], ['3.5']])('a snapshot file from etcd %s', (release) => {
  const file = snapshotOf(release);

  it('seeds a cluster with the latest version of each key', () => {
    const all = readRealSnapshot(file, EMPTY_BYTES);
    expect(all).toMatchObject({
      type: 'ok',
      revision: 127,
      version: release,
      count: 121,
      copied: 121,
    });
    if (all.type !== 'ok') return;
    const lines = [
      'etcdctl get greeting',
      'etcdctl get it',
      'etcdctl get gone',
      'etcdctl get /registry/pods/web-7',
      "etcdctl get '' --prefix --limit=1 -w json",
    ];
    const played = loadScenario('copy.play', `${all.text}${lines.join('\n')}\n`, PROGRAMS);
    if (played.type === 'error') throw new Error(played.message);
    expect(played.printed).toContain('hello again');
    expect(played.printed).toContain("it's");
    expect(played.printed).not.toMatch(/soon|"n":7\}/);
    expect(played.printed).toContain('"count":121');
  });

  it('can be filtered by prefix', () => {
    expect(readRealSnapshot(file, utf8('/registry/pods/web-11'))).toMatchObject({
      count: 11,
      copied: 11,
    });
    expect(readRealSnapshot(file, utf8('nothing'))).toMatchObject({
      type: 'ok',
      revision: 127,
      count: 0,
      copied: 0,
    });
  });

  it("is accepted without a hash, like a member's database file", () => {
    expect(readRealSnapshot(file.subarray(0, -32), EMPTY_BYTES)).toMatchObject({
      type: 'ok',
      count: 121,
    });
  });

  it('is rejected if it is truncated, corrupt or not a snapshot', () => {
    for (let size = 1; size < file.length - 32; size += 997)
      expect(['cut-off', 'no-snapshot']).toContain(
        problemOf(readRealSnapshot(file.subarray(0, size), EMPTY_BYTES)),
      );
    const changed = file.slice();
    changed[20_000] = (changed[20_000] ?? 0) ^ 1;
    expect(problemOf(readRealSnapshot(changed, EMPTY_BYTES))).toBe('wrong-hash');
    expect(problemOf(readRealSnapshot(utf8('hello'), EMPTY_BYTES))).toBe('no-snapshot');
    expect(problemOf(readRealSnapshot(new Uint8Array(8192), EMPTY_BYTES))).toBe('no-snapshot');
  });

  it('is rejected if two branches lead to the same page', () => {
    const database = file.slice(0, -32);
    const view = new DataView(database.buffer);
    for (let page = 0; page < database.length; page += 4096) {
      const isBranch = view.getUint16(page + 8, true) === 1;
      // Point the second element at the child of the first.
      if (isBranch) database.copyWithin(page + 40, page + 24, page + 32);
    }
    expect(problemOf(readRealSnapshot(database, EMPTY_BYTES))).toBe('damaged');
  });

  it('never throws on corrupted bytes', () => {
    // Strip the hash, which would detect the corruption first.
    const database = file.slice(0, -32);
    for (let at = 0; at < database.length; at += 211) {
      const changed = database.slice();
      changed.fill(0xff, at, at + 8);
      expect(['ok', 'damaged', 'cut-off', 'no-snapshot']).toContain(
        problemOf(readRealSnapshot(changed, EMPTY_BYTES)),
      );
    }
  });
});

describe('a large snapshot', () => {
  it('returns the first keys in byte order', () => {
    // The pods were written in numeric order but must be returned in key order.
    const answer = readRealSnapshot(snapshotOf('3.5'), utf8('/registry/'));
    if (answer.type !== 'ok') throw new Error(answer.problem);
    const keys = [...answer.text.matchAll(/"key":"([^"]+)"/g)].map(([, key = '']) =>
      Buffer.from(key, 'base64').toString(),
    );
    expect(keys).toHaveLength(119);
    expect(keys).toEqual(keys.toSorted());
  });
});
