import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = new URL('../../../testdata/scenarios/', import.meta.url);
const FILES = nonEmpty(
  listFolder(FOLDER).filter((file) => file.endsWith('.play')),
  'scenarios',
);

function play(text: string) {
  let printed = '';
  const end = playScenarioSync(
    {
      text,
      programs: PROGRAMS,
      print: (said) => (printed += said),
      output: (_process, _stderr, data) => (printed += fromUtf8(data)),
    },
    createEtcdHost(),
  );
  const { failure } = end;
  return {
    printed,
    failure:
      failure === undefined
        ? undefined
        : `${failure.line}: ${failure.text}: ${failure.message}\n${printed}`,
    hash: end.sim.traceHash().hash,
  };
}

describe('scenarios in testdata', () => {
  it.each(sampleOutsideCi(4, FILES))('%s', (file) => {
    const text = readFileSync(new URL(file, FOLDER), 'utf8');
    const once = play(text);
    expect(once.failure).toBeUndefined();
    expect(play(text).hash).toBe(once.hash);
  });
});
