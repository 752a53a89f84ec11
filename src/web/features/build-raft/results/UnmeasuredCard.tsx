/** Says that a test of step 7 has no result, which is neither a pass nor a failure. */

import type { JSX } from 'react';
import { testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishScoreboard } from '#i18n/en/scoreboard.ts';
import type { TestTally } from '#protocol/build-raft/verdict.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export function UnmeasuredCard({ test }: Pick<TestTally, 'test'>): JSX.Element {
  const { notMeasured, notMeasuredReason } = useMessages(englishScoreboard);
  const catalog = useMessages(englishExplanations);
  return (
    <div className="raft-verdict raft-warning">
      <h3>{notMeasured(testTitle(test, catalog))}</h3>
      <p>{notMeasuredReason}</p>
    </div>
  );
}
