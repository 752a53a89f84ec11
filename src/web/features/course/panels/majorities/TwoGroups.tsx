/** A row of members, covered from above by one group and from below by another. */

import { useState, type JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import {
  countsOf,
  firstMembers,
  isQuorum,
  sharedBy,
  type Group,
} from '#web/features/course/panels/majorities/groups.ts';
import { MarkRow } from '#web/features/course/panels/majorities/MarkRow.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/course/panels/majorities/majorities.css';

export interface Side {
  readonly label: string;
  readonly mark: string;
  /** What follows if the group is not a quorum. */
  readonly tooFew: string;
  readonly voterSets: readonly Group[];
  readonly initial: Group;
}

interface TwoGroupsProps {
  readonly size: number;
  readonly above: Side;
  readonly below: Side;
  /** Describes two quorums that share these members. */
  readonly describe: (shared: readonly string[]) => string;
}

function Tally({ side, group }: { readonly side: Side; readonly group: Group }): JSX.Element {
  const messages = useMessages(englishLessonPanels).majorities;
  return (
    <p className="majority-tally">
      <strong>{side.label}</strong>
      {countsOf(group, side.voterSets).map(({ has, of, needs }) => (
        <span key={of} data-enough={has >= needs}>
          {has >= needs ? messages.enough(has, of) : messages.short(has, of, needs)}
        </span>
      ))}
    </p>
  );
}

export function TwoGroups({ size, above, below, describe }: TwoGroupsProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).majorities;
  const [upper, setUpper] = useState(above.initial);
  const [lower, setLower] = useState(below.initial);
  const shared = sharedBy(upper, lower);
  const problem = isQuorum(upper, above.voterSets)
    ? isQuorum(lower, below.voterSets)
      ? undefined
      : below.tooFew
    : above.tooFew;
  return (
    <div className="majorities">
      <div className="majority-above">
        <Tally side={above} group={upper} />
        <MarkRow
          label={above.label}
          mark={above.mark}
          size={size}
          group={upper}
          onChange={setUpper}
        />
      </div>
      <div className="majority-members" aria-hidden>
        {firstMembers(size).map((member) => (
          <span key={member} data-shared={shared.includes(member)}>
            {`etcd-${member}`}
          </span>
        ))}
      </div>
      <div className="majority-below">
        <MarkRow
          label={below.label}
          mark={below.mark}
          size={size}
          group={lower}
          onChange={setLower}
        />
        <Tally side={below} group={lower} />
      </div>
      <p
        className="majority-verdict"
        role="status"
        data-unsafe={problem === undefined && shared.length === 0}
      >
        {problem ?? describe(shared.map((member) => `etcd-${member}`))}
      </p>
      <p className="majority-help">{messages.help}</p>
    </div>
  );
}
