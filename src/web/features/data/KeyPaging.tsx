/**
 * The controls around a list of keys: its count, its pages, the user's permissions, and the
 * progress of a scan.
 */

import type { JSX } from 'react';
import { compareBytes, prefixEnd } from '#base/bytes.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import type { KeyPage } from '#protocol/data/key-pages.ts';
import { foldersOf, isOpenEnd } from '#protocol/data/key-range.ts';
import { englishData, type DataMessages } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Pager } from '#web/features/data/parts/Pager.tsx';
import { formatKeyRange } from '#web/features/data/parts/format-key-range.ts';
import type { KeyPages, Scanner } from '#web/features/data/parts/use-keys.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const SKIPS_MAX = 3;

export const countText = (
  { count, countedAt }: KeyPage,
  { cursors }: KeyPages,
  { keys }: DataMessages,
): string =>
  cursors.current === undefined
    ? keys.count(count, countedAt)
    : keys.countFromHere(count, countedAt);

export function KeyPager({ pages }: { readonly pages: KeyPages }): JSX.Element {
  const messages = useMessages(englishData);
  const { page, range, cursors, recount } = pages;
  const last = page?.keys.at(-1)?.key;
  // The folders that continue on the next page and end before the range does.
  const skippable = (
    page?.next === undefined || last === undefined ? [] : foldersOf(page.next)
  ).filter(
    (folder) =>
      last !== undefined &&
      compareBytes(folder, last) <= 0 &&
      (isOpenEnd(range.rangeEnd) || compareBytes(prefixEnd(folder), range.rangeEnd) < 0),
  );
  return (
    <Pager cursors={cursors} next={page?.next}>
      {skippable.slice(0, SKIPS_MAX).map((folder) => (
        <Button
          key={folder.length}
          variant="link"
          onClick={() => {
            cursors.setTrail([...cursors.trail, prefixEnd(folder)]);
          }}
        >
          {messages.keys.skip(showBytes(folder))}
        </Button>
      ))}
      {page !== undefined && page.error === undefined && page.countedAt !== page.readAt && (
        <Button variant="link" onClick={recount}>
          {messages.keys.recount}
        </Button>
      )}
    </Pager>
  );
}

/** Explains why a restricted user sees only some keys, or none. */
export function Permissions({ page }: { readonly page: KeyPage | undefined }): JSX.Element | null {
  const messages = useMessages(englishData);
  if (page?.readable === undefined)
    return page?.error?.includes('permission denied') === true ? (
      <Card as="p" padding="compact" tone="muted" gap={6} className="data-note">
        {messages.keys.enterPrefix}
      </Card>
    ) : null;
  const ranges = new Set(
    page.readable.map(({ key, rangeEnd }) => formatKeyRange(key, rangeEnd, messages)),
  );
  return (
    <Card as="p" padding="compact" tone="muted" gap={6} className="data-note key-permissions">
      {ranges.size === 0 ? messages.keys.noneReadable : messages.keys.readable([...ranges])}
    </Card>
  );
}

export function ScanControls({
  scanner,
  text,
}: {
  readonly scanner: Scanner;
  readonly text: string;
}): JSX.Element {
  const { keys } = useMessages(englishData);
  const { scan, isRunning, outdated, resume, pause } = scanner;
  const idle =
    scan === undefined ? keys.scan(text) : scan.next === undefined ? keys.scanAgain : keys.scanMore;
  return (
    <Card padding="compact" tone="muted" gap={6} className="data-note">
      <p role="status">
        {scan === undefined
          ? keys.byPrefix
          : keys.scanned(scan.matches.length, scan.scanned, scan.scanned + scan.remaining)}
      </p>
      {outdated !== undefined && !isRunning && (
        <p className="quiet">{keys.scanOutdated(outdated.member, outdated.revision)}</p>
      )}
      {scan?.error !== undefined && <ReadError error={scan.error} />}
      <Button variant="link" onClick={isRunning ? pause : resume}>
        {isRunning ? keys.scanPause : idle}
      </Button>
    </Card>
  );
}
