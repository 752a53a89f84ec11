import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { filesUnder, runEtcdConformance } from '#node/conformance/etcd/run.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

/**
 * Recorded sessions of etcd 3.4.23 and (in `3.5`) 3.5.16. They cover cases where our etcdctl
 * differed, or might differ, from the real one.
 */
const FOLDER = fileURLToPath(new URL('../../../../testdata/transcripts', import.meta.url));

describe('simulated etcdctl and curl match the recorded output', () => {
  it.each(
    sampleOutsideCi(
      4,
      nonEmpty(filesUnder(FOLDER, '.txt'), 'sessions').map((path) => [
        path.slice(FOLDER.length + 1),
        path,
      ]),
    ),
  )('%s', (_name, path) => {
    const lines: string[] = [];
    expect(
      runEtcdConformance([path], (line) => lines.push(line)),
      lines.join('\n'),
    ).toEqual({ passed: 1, failed: 0 });
  });
});
