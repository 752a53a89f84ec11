/** The `safety` panel of a guided lesson: the properties in figure 3 of the Raft paper. */

import type { JSX } from 'react';
import { englishInspect } from '#i18n/en/inspect.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { FIGURE_3, otherViolations } from '#web/features/course/panels/safety-properties.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';

export function SafetyPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const messages = useMessages(englishLessonPanels).safety;
  const { property: describe, states } = useMessages(englishInspect).safety;
  const violated =
    useAppState(({ frame }) => frame?.safety)?.filter(({ state }) => state === 'violated') ?? [];
  const hasRoom = !useMedia(NARROW) && !guided.picture.hasCluster;
  const others = otherViolations(violated.map(({ property }) => property));
  return (
    <PanelCard guided={guided} title={messages.title} note={messages.note}>
      <div className="panel-grid panel-safety">
        <table>
          <tbody>
            {FIGURE_3.map((property) => {
              const violation = violated.find((view) => view.property === property)?.violation;
              const isViolated = violation !== undefined;
              return (
                <tr key={property} data-violated={isViolated || undefined}>
                  <th scope="row">
                    <span role="img" aria-label={isViolated ? states.violated : states.holds}>
                      {isViolated ? '✕' : '✓'}
                    </span>
                    {messages.name(describe(property).name)}
                  </th>
                  <td title={describe(property).meaning}>
                    <span>
                      {hasRoom ? describe(property).meaning : messages.meanings[property]}
                    </span>
                    {isViolated && (
                      <strong>
                        {messages.violations[property](violation.members, violation.index)}
                      </strong>
                    )}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
        <p role="status">
          {others.length > 0 && messages.others(others.map((property) => describe(property).name))}
        </p>
      </div>
    </PanelCard>
  );
}
