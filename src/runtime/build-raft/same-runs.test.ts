/** The suite's measurements run solutions natively, which is valid only if the runs are equal. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';

const FOLDER = new URL('../../../testdata/build-raft/correct/', import.meta.url);
/** Has crashes, conflicting logs, reads and retries. */
const TEST = assertDefined(
  TESTS.find(({ id }) => id === 'reads-and-retries'),
  'test',
);

it.each(sampleEvery(4, listFolder(FOLDER)))(
  '%s gives the same run in the sandbox as natively',
  async (file) => {
    const source = readFileSync(new URL(file, FOLDER), 'utf8');
    const loaded = await loadProgram(source);
    if (loaded.type === 'error') throw new Error(loaded.error.detail);
    const [sandboxed = [], native = []] = [loaded.program, nativeProgram(source)].map((program) =>
      runTest(program, TEST, 1).cluster.events.map((event) => JSON.stringify(event)),
    );
    expect(sandboxed.length).toBeGreaterThan(20);
    expect(sandboxed.length).toBe(native.length);
    for (const [index, event] of sandboxed.entries()) {
      if (event !== native[index])
        expect(JSON.parse(event)).toEqual(JSON.parse(String(native[index])));
    }
    expect(loaded.changedVariables()).toEqual([]);
  },
);
