import { expect, it } from 'vitest';

import { classroomOutput, gradescopeResults } from '#node/cli/check-raft/grades/autograders.ts';
import { scoreOf } from '#node/cli/check-raft/grades/score.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';

it('tells the student which file could not be graded, and why', async () => {
  const labels = await loadLabels('en');
  const score = scoreOf(undefined, { step: 1, baseSeed: 1 });
  const verdict = {
    status: 'error',
    file: 'upload/raft.ts',
    error: 'line 15',
    stepsPassed: 0,
    ...score,
  } as const;
  expect(JSON.parse(gradescopeResults(verdict, labels))).toHaveProperty(
    'output',
    'raft.ts\nline 15',
  );
  const encoded = classroomOutput(verdict, labels).slice('result='.length);
  expect(JSON.parse(atob(encoded))).toHaveProperty('tests.0.message', 'line 15');
});
