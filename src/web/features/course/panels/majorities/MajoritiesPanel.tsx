/** The `majorities` and `joint-majorities` panels. They are independent of the lesson's cluster. */

import { useState, type JSX } from 'react';
import { majorityOf } from '#base/majority.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import {
  CONFIGURATIONS,
  firstMembers,
  lastMembers,
} from '#web/features/course/panels/majorities/groups.ts';
import { TwoGroups, type Side } from '#web/features/course/panels/majorities/TwoGroups.tsx';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const SIZES = [3, 4, 5, 6, 7];
const PAIRS = [
  ['old', 'new'],
  ['old', 'joint'],
  ['joint', 'new'],
] as const;

const isApart = ({ picture }: PictureView): boolean => picture.details.includes('apart');

export function MajoritiesPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const messages = useMessages(englishLessonPanels).majorities;
  const [size, setSize] = useState(5);
  const start = { voterSets: [firstMembers(size)], initial: firstMembers(majorityOf(size)) };
  const voted = isApart(guided) ? lastMembers(majorityOf(size), size) : start.initial;
  return (
    <PanelCard guided={guided} title={messages.title}>
      <div className="majority-choice">
        {messages.size}
        <Segmented
          aria-label={messages.size}
          value={size}
          options={SIZES.map((each) => [each, each])}
          onChange={setSize}
        />
      </div>
      <TwoGroups
        key={size}
        size={size}
        above={{ ...messages.stored, ...start }}
        below={{ ...messages.voted, ...start, initial: voted }}
        describe={(shared) =>
          shared.length === 2 * majorityOf(size) - size
            ? messages.farthest(shared, majorityOf(size), size)
            : messages.shared(shared.length)
        }
      />
    </PanelCard>
  );
}

export function JointMajoritiesPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const messages = useMessages(englishLessonPanels).joint;
  const [pair, setPair] = useState(0);
  const [first, second] = PAIRS[pair] ?? PAIRS[0];
  const side = (mark: string, configuration: keyof typeof CONFIGURATIONS): Side => ({
    mark,
    label: messages.votes(mark, messages.names[configuration]),
    tooFew: messages.loses(mark),
    voterSets: CONFIGURATIONS[configuration],
    initial:
      isApart(guided) && configuration === 'new'
        ? lastMembers(3, 5)
        : firstMembers(configuration === 'old' ? 2 : 3),
  });
  return (
    <PanelCard guided={guided} title={messages.title}>
      <div className="majority-choice">
        <Segmented
          aria-label={messages.pair}
          value={pair}
          options={PAIRS.map((names, i) => [
            i,
            names.map((name) => messages.names[name]).join(' / '),
          ])}
          onChange={setPair}
        />
      </div>
      <TwoGroups
        key={pair}
        size={5}
        above={side('A', first)}
        below={side('B', second)}
        describe={(shared) => (shared.length === 0 ? messages.split : messages.shared(shared))}
      />
    </PanelCard>
  );
}
