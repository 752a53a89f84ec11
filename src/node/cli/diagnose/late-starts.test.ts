import { describe, expect, it } from 'vitest';

import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { errorIn, isSameFinding } from '#node/cli/diagnose/testing/late-findings.ts';
import {
  faultTimes,
  lateStartsOf,
  LOG_SETS,
  readLogSet,
  type LateStart,
} from '#node/cli/incident/testing/late-starts.ts';

function findingsOf(files: Files): readonly Finding[] {
  const result = resultOf(files);
  return result.type === 'ok' ? result.diagnosis.findings : [];
}

function cut(path: string): { whole: Diagnosis; starts: readonly LateStart[] } {
  const files = readLogSet(path);
  const whole = diagnoseText(files);
  return { whole, starts: whole.timeline ? lateStartsOf(files, whole.timeline.incident) : [] };
}

describe('diagnose on logs that begin late', () => {
  const score = { same: 0, total: 0 };

  it.each(sampleEvery(16, LOG_SETS))('reports nothing false for %s', (path) => {
    const { whole, starts } = cut(path);
    const [main] = whole.findings;
    const faults = whole.timeline ? faultTimes(whole.timeline.incident) : [];
    const errors = starts.flatMap(({ label, files, since }) => {
      const findings = findingsOf(files);
      if (main !== undefined && faults.every((at) => at > since)) {
        score.total++;
        if (findings[0] && isSameFinding(findings[0], main, whole)) score.same++;
      }
      return findings.flatMap((one) => {
        const error = errorIn(one, whole);
        return error === undefined ? [] : `${label}: ${one.rule} ${one.member ?? '-'} ${error}`;
      });
    });
    expect(errors).toEqual([]);
  });

  it('keeps four in five main findings if the logs begin before the fault', () => {
    expect(score.same / score.total).toBeGreaterThanOrEqual(0.8);
  });

  it('finds the pause of a quiet leader whose log begins when it resumes', () => {
    const { whole, starts } = cut('testdata/incidents/late/leader-frozen');
    const [fault = NaN] = faultTimes(assertDefined(whole.timeline, 'a timeline').incident);
    const last = starts.findLast(({ since, label }) => since < fault && label.endsWith('all'));
    expect(findingsOf(assertDefined(last, 'a cut').files)[0]).toMatchObject({
      cause: 'member-stalled',
      member: 'prod-db-2',
    });
  });
});
