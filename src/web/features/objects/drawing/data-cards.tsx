/** The cards that show copies of the keys: the store, a client's cache, and backups. */

import type { JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import type { KeyItem, KeySet, ObjectView } from '#protocol/data/objects.ts';
import {
  CHIP_HEIGHT,
  chipWidth,
  clientLabel,
  Icon,
  itemText,
  KeyChip,
  Label,
  labelWidth,
  lastPart,
  marks,
  remarkCard,
  rowPlaces,
  type CardContext,
  type IconProps,
  type ObjectCard,
} from '#web/features/objects/drawing/card-parts.tsx';

const ROW = CHIP_HEIGHT + 4;
const CACHE_ROWS = { min: 3, max: 6 } as const;
const COLUMN_WIDTH = { min: 64, max: 150 } as const;
/** A narrower card has no room for the revision of each copy. */
const WIDE = 480;

const keysOf = (items: readonly KeyItem[]): readonly string[] => [
  ...new Set(items.map(({ key }) => key)),
];

const find = (set: Pick<KeySet, 'items'> | undefined, key: string): KeyItem | undefined =>
  set?.items.find((item) => item.key === key);

export function storeCard(
  { prefix, store: { items, revision, hasMore } }: Extract<ObjectView, { type: 'store' }>,
  context: CardContext,
): ObjectCard {
  const { words } = context;
  const [title, note, room] = [words.titles.store, words.revision(revision), context.width - 48];
  if (items.length === 0)
    return {
      ...remarkCard(title, prefix === '' ? words.none : words.noKey(prefix), context),
      note,
    };
  const widths = items.map((item) => Math.min(room, chipWidth(itemText(item))));
  const places = rowPlaces(widths, room);
  const body = (
    <>
      <Icon name="member" x={0} y={0} size={24} />
      {places.map((x, i) => {
        const item = elementAt(items, i);
        return (
          <KeyChip
            key={item.key}
            x={32 + x}
            y={0}
            width={elementAt(widths, i)}
            text={itemText(item)}
            {...marks(context, { key: item.key, revision: item.revision })}
          />
        );
      })}
      {(hasMore || places.length < items.length) && (
        <Label x={context.width} y={10} anchor="end" text="…" />
      )}
    </>
  );
  return { title, note, height: CHIP_HEIGHT, body };
}

export function cacheCard(
  { client, cache, store }: Extract<ObjectView, { type: 'cache' }>,
  context: CardContext,
): ObjectCard {
  const { words } = context;
  const keys = keysOf([...(store?.items ?? []), ...(cache?.items ?? [])]).toSorted();
  const isComparable = cache !== undefined && store?.hasMore === false;
  // Long values are cut short, so two versions may differ only in their revisions.
  const differs = (key: string): boolean => {
    const [stored, cached] = [find(store, key), find(cache, key)];
    return (
      isComparable && (stored?.value !== cached?.value || stored?.revision !== cached?.revision)
    );
  };
  const shown = keys.slice(0, CACHE_ROWS.max);
  const height = 38 + ROW * Math.max(CACHE_ROWS.min, shown.length);
  const width = (context.width - 24) / 2;
  const chip = (key: string, i: number, isCache: boolean): JSX.Element | false => {
    const item = find(isCache ? cache : store, key);
    const isWrong = isCache && differs(key);
    const text = item ? itemText(item, lastPart(key)) : lastPart(key);
    const verdict = isWrong ? ` · ${item ? words.copies.stale : words.copies.missing}` : '';
    return (
      (item !== undefined || isWrong) && (
        <KeyChip
          key={key}
          x={6}
          y={34 + i * ROW}
          width={width - 12}
          text={text + verdict}
          tone={isWrong ? 'failure' : 'plain'}
          look={item ? 'solid' : 'absent'}
          {...marks(context, { key })}
        />
      )
    );
  };
  const side = (set: KeySet | undefined, isCache: boolean): JSX.Element => (
    <>
      <rect className="object-place" width={width} height={height} rx={10} />
      <Icon name={isCache ? 'client' : 'member'} x={6} y={8} size={18} />
      <Label
        x={28}
        y={17}
        room={width - 28}
        isBold
        text={[
          isCache ? words.copies.cache : 'etcd',
          ...(set ? [words.revision(set.revision)] : []),
        ].join(' · ')}
      />
      {set === undefined && (
        <Label
          x={width / 2}
          y={height / 2 + 8}
          anchor="middle"
          tone="quiet"
          text={isCache ? words.copies.unlisted : words.down}
        />
      )}
      {shown.map((key, i) => chip(key, i, isCache))}
    </>
  );
  const isFailure = keys.some(differs);
  const body = (
    <>
      {side(store, false)}
      <g transform={`translate(${width + 24} 0)`} {...marks(context, { client })}>
        {side(cache, true)}
      </g>
      {isComparable &&
        shown.map((key, i) => (
          <Label
            key={key}
            x={width + 12}
            y={46 + i * ROW}
            anchor="middle"
            isBold
            tone={differs(key) ? 'failure' : 'quiet'}
            text={differs(key) ? '≠' : '='}
          />
        ))}
    </>
  );
  const verdict = isFailure ? words.copies.differs : words.copies.matches;
  const hidden = keys.length > shown.length ? ` · +${keys.length - shown.length}` : '';
  return {
    title: words.copies.cacheOf(clientLabel(client, words)),
    note: isComparable ? verdict + hidden : undefined,
    isFailure,
    height,
    body,
  };
}

export function backupsCard(
  { acknowledged, copies }: Extract<ObjectView, { type: 'backups' }>,
  context: CardContext,
): ObjectCard {
  const { words } = context;
  const stored = copies.flatMap(({ content }) =>
    typeof content === 'string' ? [] : content.items,
  );
  const keys = keysOf([...stored, ...acknowledged]);
  const [left, isWide] = [112, context.width >= WIDE];
  const room = context.width - left - (isWide ? 92 : 0);
  const shown = keys.slice(0, Math.max(1, Math.floor(room / COLUMN_WIDTH.min)));
  const step = Math.min(COLUMN_WIDTH.max, room / Math.max(1, shown.length));
  const hasValues = [...acknowledged, ...stored].every(
    (item) => labelWidth(itemText(item, lastPart(item.key))) < step - 12,
  );
  const chips = (set: Omit<KeySet, 'revision'>): readonly (JSX.Element | false)[] =>
    shown.map((key, i) => {
      const [item, wanted] = [find(set, key), find({ items: acknowledged }, key)];
      const place = { x: left + i * step, y: 0, width: step - 4 };
      if (item === undefined)
        return (
          wanted !== undefined &&
          !set.hasMore && (
            <KeyChip
              key={key}
              {...place}
              tone="failure"
              look="absent"
              text={words.copies.missing}
            />
          )
        );
      const isStale = wanted !== undefined && item.revision < wanted.revision;
      return (
        <KeyChip
          key={key}
          {...place}
          tone={isStale ? 'failure' : 'plain'}
          text={hasValues ? itemText(item, lastPart(key)) : lastPart(key)}
          {...marks(context, { key, revision: item.revision })}
        />
      );
    });
  const heading = (icon: IconProps['name'], name: string): JSX.Element => (
    <>
      <Icon name={icon} x={0} y={2} size={20} />
      <Label x={24} y={12} room={left - 24} isBold text={name} />
    </>
  );
  const body = (
    <>
      {heading('client', words.copies.acknowledged)}
      {chips({ items: acknowledged, hasMore: false })}
      <rect className="object-track" y={ROW + 1} width={context.width} height={1} />
      {copies.map(({ kind, name, content }, i) => (
        <g
          key={name}
          transform={`translate(0 ${(i + 1) * ROW + 7})`}
          data-tone={content === 'wiped' ? 'failure' : 'plain'}
          {...marks(context, { row: name })}
        >
          {heading(content === 'wiped' ? 'cross' : kind, name)}
          {typeof content === 'string' ? (
            <Label
              x={left + 8}
              y={12}
              text={content === 'down' ? words.down : words.copies[content]}
            />
          ) : (
            chips(content)
          )}
          {typeof content !== 'string' && isWide && (
            <Label
              x={context.width}
              y={12}
              anchor="end"
              tone="quiet"
              text={words.revision(content.revision)}
            />
          )}
        </g>
      ))}
    </>
  );
  const note = keys.length > shown.length ? words.more : undefined;
  return { title: words.titles.backups, note, height: (copies.length + 1) * ROW + 3, body };
}
