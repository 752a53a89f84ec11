/** Diagnoses every subset of an incident's files, and checks that no file hides a problem. */

import { statSync } from 'node:fs';
import { expect, it } from 'vitest';

import { hiddenProblems } from '#node/cli/diagnose/testing/hidden-problems.ts';
import { mapFiles, recordedRepair } from '#analysis/diagnose/testing/recordings.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import {
  generateOutage,
  OUTAGE_COUNT,
  untruthsIn,
} from '#node/cli/diagnose/testing/generated-outages.ts';
import { listFolder } from '#node/files/list-folder.ts';

/** The findings that another explains, although its cause or the name of its member differs. */
const EXPLAINED: Readonly<Record<string, readonly [pair: string, count: number]>> = {
  // The added log shows that the silent address is that of the damaged member.
  'empty-boot': ['status-no-response by data-dir-older', 4],
  routine: ['status-no-response by wal-checksum', 4],
  // The member's data differs because the majority lost its own.
  'empty-majority-hash-check': ['inconsistent-at-start by majority-started-empty', 2],
  'majority-restored': ['inconsistent-at-start by majority-started-stale', 2],
  // The forced start removed the members.
  'forced-restarted': ['removed-member-started by forced-new-cluster', 4],
  // The unstarted member is still reported, in second place and as a lost quorum.
  'unstarted-and-dead': ['member-unstarted by member-down', 2],
  // The learner's own log shows why it did not start, but not its ID.
  'readd-learner-3.5': ['member-unstarted by start-learner-urls', 7],
};

const RECORDED = ['down', 'advice', 'incidents', 'repairs', '../real-logs'].flatMap((folder) =>
  listFolder(`testdata/diagnose/${folder}`)
    .filter((name) => statSync(`testdata/diagnose/${folder}/${name}`).isDirectory())
    .flatMap((name) => (['tools', '21-pasted-forms'].includes(name) ? [] : { folder, name })),
);

const PATIENT = { timeout: 120_000 };

it.each(sampleEvery(12, RECORDED))(
  'hides nothing in $folder/$name',
  PATIENT,
  ({ folder, name }) => {
    const { before, after } = recordedRepair(name, folder);
    const stages = JSON.stringify(before) === JSON.stringify(after) ? [after] : [before, after];
    const hidden = stages.flatMap((files) =>
      hiddenProblems(mapFiles(files, (text, path) => (/\.(?:log|txt)$/.test(path) ? text : ''))),
    );
    const [pair, length] = EXPLAINED[name] ?? ['', 0];
    expect(hidden).toEqual(Array.from({ length }, () => pair));
  },
);

it.each(
  sampleEvery(
    12,
    Array.from({ length: OUTAGE_COUNT }, (_, at) => (at + 4) % OUTAGE_COUNT),
  ),
)(
  'reports each member that is down and a lost quorum in simulated incident %i',
  PATIENT,
  (index) => {
    const outage = generateOutage(index);
    expect(untruthsIn(outage)).toEqual([]);
    expect(hiddenProblems(outage.logs, outage.recovered)).toEqual([]);
  },
);
