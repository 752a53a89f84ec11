/** The card of database sizes: each member's file, the part in use, and the quota. */

import { humanBytes } from '#base/text/human-bytes.ts';
import type { DatabaseSize } from '#protocol/data/objects.ts';
import {
  Label,
  marks,
  type CardContext,
  type ObjectCard,
} from '#web/features/objects/drawing/card-parts.tsx';

const ROW_HEIGHT = 38;
/** A quota that is more than this many times the file size would make the bars too short. */
const QUOTA_RATIO_MAX = 8;
/** Keeps the bar of an almost empty database short. */
const SCALE_MIN = 100_000;
const HEADROOM = 1.05;

/** Returns the size that fills a bar, and the quota if it is close enough to be drawn. */
export function sizeScale(
  largest: number,
  quota: number | undefined,
): { readonly max: number; readonly quota: number | undefined } {
  const isNear = quota !== undefined && quota > 0 && quota <= largest * QUOTA_RATIO_MAX;
  return {
    max: Math.max(largest, isNear ? quota : SCALE_MIN) * HEADROOM,
    quota: isNear ? quota : undefined,
  };
}

export const largestFile = (databases: readonly DatabaseSize[]): number =>
  Math.max(0, ...databases.map(({ size }) => size?.file ?? 0));

export function quotaCard(
  databases: readonly DatabaseSize[],
  peakBytes: number,
  context: CardContext,
): ObjectCard {
  const { width, words } = context;
  const quotas = databases.flatMap(({ size }) => (size && size.quota > 0 ? [size.quota] : []));
  const scale = sizeScale(Math.max(peakBytes, largestFile(databases)), Math.min(...quotas));
  const xOf = (bytes: number): number => (width * bytes) / scale.max;
  const height = databases.length * ROW_HEIGHT;
  // An alarm affects every member, whichever one raised it.
  const alarms = [...new Set(databases.flatMap((each) => each.alarms))];
  const bottom = height + (scale.quota === undefined ? 0 : 16);
  const rows = databases.map(({ member, size, isDefragmenting }, i) => {
    const numbers = size
      ? words.quota.numbers(humanBytes(size.file), humanBytes(size.inUse))
      : words.down;
    return (
      <g
        key={member}
        transform={`translate(0 ${i * ROW_HEIGHT})`}
        {...marks(context, { row: member })}
      >
        <Label x={0} y={8} room={54} isBold text={member} />
        <Label
          x={56}
          y={8}
          tone="quiet"
          isBold={isDefragmenting}
          text={isDefragmenting ? words.quota.defragmenting : numbers}
        />
        {size && (
          <g data-tone={alarms.includes('NOSPACE') ? 'failure' : 'quiet'}>
            <rect className="object-file" y={18} width={xOf(size.file)} height={14} rx={3} />
            <rect className="object-fill" y={18} width={xOf(size.inUse)} height={14} rx={3} />
            {size.quota > 0 && size.quota <= scale.max && (
              <path className="object-line" data-tone="plain" d={`M${xOf(size.quota)} 17v16`} />
            )}
          </g>
        )}
      </g>
    );
  });
  return {
    title: words.titles.quota,
    note: alarms.map(words.quota.alarm).join(', '),
    isFailure: alarms.length > 0,
    height: bottom + (alarms.length > 0 ? 20 : 0),
    body: (
      <>
        {rows}
        {alarms.length > 0 && (
          <Label
            x={0}
            y={bottom + 11}
            room={width}
            tone="failure"
            isBold
            text={words.quota.blocked}
          />
        )}
        {scale.quota !== undefined && (
          <Label
            x={Math.max(100, xOf(scale.quota) + 5)}
            y={height + 8}
            anchor="end"
            isBold
            text={`${words.quota.limit(humanBytes(scale.quota))} ↑`}
          />
        )}
      </>
    ),
  };
}
