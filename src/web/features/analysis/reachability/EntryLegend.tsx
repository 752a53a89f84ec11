/** The entries of a sketch, and the legend for them and for a replayed step. */

import type { JSX } from 'react';
import type { englishReachability } from '#i18n/en/reachability.ts';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';

interface SketchEntryProps {
  readonly term?: number;
  readonly isCommitted: boolean;
}

/** A square entry that scales to its box. */
export function SketchEntry({ term, isCommitted }: SketchEntryProps): JSX.Element {
  return (
    <svg viewBox="0 0 32 32" aria-hidden>
      <EntryChip
        width={32}
        height={32}
        term={term}
        state={isCommitted ? 'committed' : 'uncommitted'}
      />
    </svg>
  );
}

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
        <SketchEntry isCommitted /> {legend.committed}
      </li>
      <li>
        <SketchEntry isCommitted={false} /> {legend.uncommitted}
      </li>
      {showsChanges && (
        <li>
          <i className="replay-new" /> {legend.changed}
        </li>
      )}
    </ul>
  );
}
