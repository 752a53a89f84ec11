/** A member's cells in the `sizes` panel: its bar, its alarms and its sizes as text. */

import type { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { JSX } from 'react';
import { humanBytes } from '#base/text/human-bytes.ts';
import type { ClusterRow } from '#protocol/data/data.ts';
import type { sizeScale } from '#web/features/course/panels/size-scale.ts';

interface SizeCellsProps {
  readonly status: Pick<NonNullable<ClusterRow['status']>, 'dbSize' | 'dbSizeInUse' | 'busyUntil'>;
  readonly alarms: readonly string[];
  readonly scale: ReturnType<typeof sizeScale>;
  readonly messages: (typeof englishLessonPanels)['sizes'];
}

export function SizeCells({ status, alarms, scale, messages }: SizeCellsProps): JSX.Element {
  const percent = (bytes: number): string => `${(100 * bytes) / scale.max}%`;
  return (
    <>
      <td className="panel-bar">
        <span className="panel-free" style={{ width: percent(status.dbSize) }} />
        <span className="panel-used" style={{ width: percent(status.dbSizeInUse) }} />
        {scale.quota !== undefined && (
          <span className="panel-quota" style={{ left: percent(scale.quota) }} />
        )}
        {status.busyUntil !== undefined && (
          <p>
            <span style={{ width: percent(status.dbSizeInUse) }} />
            <em>{messages.defragmenting}</em>
          </p>
        )}
      </td>
      <td className="panel-alarms">
        {alarms.map((alarm) => (
          <strong key={alarm}>{alarm}</strong>
        ))}
      </td>
      <td>{messages.numbers(humanBytes(status.dbSize), humanBytes(status.dbSizeInUse))}</td>
    </>
  );
}
