/** One sentence about the cluster: the violation, or else its leader. */

import type { JSX } from 'react';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import type { MemberView } from '#protocol/frame.ts';
import { newestLeader } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface RunHeadlineProps {
  readonly members: readonly MemberView[];
  readonly violation: Violation | undefined;
}

export function RunHeadline({ members, violation }: RunHeadlineProps): JSX.Element {
  const { headline } = useMessages(englishRunViewer);
  const catalog = useMessages(englishExplanations);
  if (violation !== undefined) {
    const { lead, alarm } = explainViolation(violation, catalog).headline;
    return (
      <p className="run-headline">
        {lead}
        <strong>{alarm}</strong>
      </p>
    );
  }
  const leader = newestLeader(members);
  const [candidate] = members
    .filter(({ role }) => role === 'candidate')
    .toSorted((a, b) => b.term - a.term);
  const leaderless =
    candidate === undefined ? headline.none : headline.candidate(candidate.name, candidate.term);
  return (
    <p className="run-headline">
      {leader === undefined ? leaderless : headline.leader(leader.name, leader.term)}
    </p>
  );
}
