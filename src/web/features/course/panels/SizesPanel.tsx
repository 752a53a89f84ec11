/** The `sizes` panel of a guided lesson: each member's database file, and the part in use. */

import { useState, type JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import { humanBytes } from '#base/text/human-bytes.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { MemberRow } from '#web/features/course/panels/MemberRow.tsx';
import { useMembers, useSourceMember } from '#web/features/course/panels/members.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { sizeScale } from '#web/features/course/panels/size-scale.ts';
import { SizeCells } from '#web/features/course/panels/SizeCells.tsx';
import { usePanelData } from '#web/features/course/panels/use-panel-data.ts';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';

/** Returns the largest size seen in this cluster, so that a bar shrinks when its file does. */
function usePeak(size: number): number {
  const generation = useAppState(({ frame }) => frame?.run.generation);
  const [peak, setPeak] = useState({ generation, size });
  if (peak.generation === generation && peak.size >= size) return peak.size;
  setPeak({ generation, size });
  return size;
}

export function SizesPanel({ guided }: { readonly guided: GuidedView }): JSX.Element {
  const { sizes: messages, down } = useMessages(englishLessonPanels);
  const { source } = usePage().playground;
  const members = useMembers();
  const asked = useSourceMember();
  const read =
    asked === undefined ? undefined : () => source.ask({ type: 'cluster', member: asked });
  const rows = usePanelData('sizes', read)?.rows ?? [];
  const statuses = rows.flatMap(({ status }) => status ?? []);
  const peak = usePeak(Math.max(0, ...statuses.map(({ dbSize }) => dbSize)));
  const scale = sizeScale(peak, statuses[0]?.quota);
  const legend = (
    <>
      <span className="panel-used" /> {messages.inUse}
      <span className="panel-free" /> {messages.free}
      {scale.quota !== undefined && (
        <>
          <span className="panel-quota" /> {messages.quota(humanBytes(scale.quota))}
        </>
      )}
    </>
  );
  return (
    <PanelCard guided={guided} title={messages.title} note={legend}>
      <div className="panel-grid panel-sizes" data-quota={scale.quota !== undefined}>
        <table>
          <tbody>
            {members.map((member) => {
              const row = rows.find(({ name }) => name === member.name);
              return (
                <MemberRow key={member.name} member={member} highlights={guided.highlights}>
                  {isDown(member) || row?.status === undefined ? (
                    <td>{isDown(member) && down}</td>
                  ) : (
                    <SizeCells
                      status={row.status}
                      alarms={row.alarms}
                      scale={scale}
                      messages={messages}
                    />
                  )}
                </MemberRow>
              );
            })}
          </tbody>
        </table>
      </div>
    </PanelCard>
  );
}
