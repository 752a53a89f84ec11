/** The legend for the entries of a sketch or a replayed step. */

import type { JSX } from 'react';
import type { englishReachability } from '#i18n/en/reachability.ts';

interface EntryLegendProps {
  readonly messages: typeof englishReachability;
  readonly showsChanges?: boolean;
}

export function EntryLegend({
  messages: { legend },
  showsChanges = false,
}: EntryLegendProps): JSX.Element {
  return (
    <ul className="quiet replay-legend">
      <li>
        <i className="state-cell state-committed" /> {legend.committed}
      </li>
      <li>
        <i className="state-cell" /> {legend.uncommitted}
      </li>
      {showsChanges && (
        <li>
          <i className="state-cell replay-new" /> {legend.changed}
        </li>
      )}
    </ul>
  );
}
