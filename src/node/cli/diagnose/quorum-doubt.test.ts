import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { onlyWarnings } from '#node/cli/diagnose/testing/recorded-outages.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const warningsAt = (input: string) =>
  mapFiles(filesAt(input), (text, path) => (path.endsWith('.log') ? onlyWarnings(text) : ''));
const RECOVERED = warningsAt('recovered');
const FIVE_SPLIT = warningsAt('../real-logs/09-five-split-2-3');
const HEALTHY = filesAt('recovered/health.txt');

const failedChecks = (count: number) => ({
  'health.txt': Array.from(
    { length: count },
    (_, at) => `http://127.0.0.1:2330${at + 1} is unhealthy: context deadline exceeded\n`,
  ).join(''),
});

function lostQuorumIn(files: Files) {
  const diagnosis = diagnoseText(files);
  const place = diagnosis.findings.findIndex(({ cause }) => cause === 'no-quorum');
  const text = textOutput(diagnosis, englishAdvice, englishReport).replaceAll(/\s+/g, ' ');
  return { place, isCertain: diagnosis.findings[place]?.isCertain, text };
}

describe.each([
  ['a recovered cluster', RECOVERED, 2],
  ['a split cluster of five', FIVE_SPLIT, 3],
])('a lost quorum in the warnings of %s', (_, logs, majority) => {
  it('comes first, but is uncertain and counts no voters', () => {
    const { text, ...finding } = lostQuorumIn(logs);
    expect(finding).toEqual({ place: 0, isCertain: false });
    expect(text).toContain('Not certain: Logs without info lines do not show a new leader');
    expect(text).not.toContain('A leader needs');
  });

  it('is certain only once a majority fails its health checks', () => {
    expect(lostQuorumIn({ ...logs, ...failedChecks(majority - 1) }).isCertain).toBe(false);
    expect(lostQuorumIn({ ...logs, ...failedChecks(majority) }).isCertain).toBe(true);
  });
});

it.each([
  ['warnings', RECOVERED, false],
  ['complete logs', filesAt('incidents/two-of-three-lost'), true],
])('says that a quorum existed if a healthy line comes with %s', (_, logs, isCertainWithout) => {
  const [without, beside] = [lostQuorumIn(logs), lostQuorumIn({ ...logs, ...HEALTHY })];
  expect(beside).toMatchObject({ place: without.place, isCertain: false });
  expect(beside.text).toContain('a quorum existed when that command ran');
  expect(without.isCertain).toBe(isCertainWithout);
});
