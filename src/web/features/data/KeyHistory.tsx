/**
 * Lists the revisions of a key that the member still stores, each with a diff and a button to
 * restore it.
 */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import { VALUE_BYTES_MAX } from '#protocol/data/data.ts';
import type { Bytes } from '#base/bytes.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Pager, useCursors } from '#web/features/data/parts/Pager.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useIsRealCluster,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { useNewestVersion, type KeyVersion } from '#web/features/data/parts/use-conflict.ts';
import { ValueDiff } from '#web/features/data/parts/ValueDiff.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { HistoryLink } from '#web/store/data-state.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const NO_END = new Uint8Array(0);
const PAGE = 30;

interface KeyHistoryProps {
  /** The history is read again only when the mod revision changes. It is 0 for a deleted key. */
  readonly current: KeyVersion;
  readonly link: HistoryLink | undefined;
  /** Whether a put of this key is pending. */
  readonly isBusy: boolean;
}

export function KeyHistory({ current, link, isBusy }: KeyHistoryProps): JSX.Element {
  const { key, modRevision } = current;
  const isReal = useIsRealCluster();
  const messages = useMessages(englishData);
  const { writes } = useFlags();
  const member = useDataMember();
  const { put } = useViewCommands('keys');
  // A page starts at a revision, which means something else on another branch.
  const branch = useAppState(({ branches }) => currentBranch(branches));
  const cursors = useCursors<number>(String(branch));
  // A real cluster lists a deleted key's versions only from a revision at which it existed.
  const start =
    isReal && modRevision === 0 && link !== undefined
      ? link.modRevision + (link.tombstone ? 0 : 1)
      : 0;
  const before = cursors.current ?? start;
  const answer = useData(
    member === undefined
      ? undefined
      : { type: 'changes', member: member.name, key, rangeEnd: NO_END, before, limit: PAGE },
    // An absent key can come and go between two reads.
    before !== 0 ? 0 : modRevision === 0 && !isReal ? 'store' : modRevision,
  );
  const newest = before === 0 ? answer?.changes[0] : undefined;
  // Compare with the version that the list shows as current.
  const base = useNewestVersion(newest ?? current);
  const restore = (value: Bytes): void => {
    if (!isBusy)
      put({ key, value, lease: base.lease, modRevision: base.modRevision, base, isRestore: true });
  };
  const name = showBytes(key);
  if (answer === undefined) return <p className="empty">{messages.loading}</p>;
  if (answer.error !== undefined) return <ReadError error={answer.error} />;
  return (
    <>
      {answer.changes.length === 0 && (
        <p className="empty">
          {isReal && before === 0 ? messages.history.unlisted : messages.history.none}
        </p>
      )}
      <Stack ref={link && revealElement} as="ol" aria-label={messages.history.title(name)}>
        {answer.changes.map((change) => {
          const isNow = change.modRevision === newest?.modRevision;
          const isEarlierValue = writes && !change.tombstone && !isNow;
          const isWhole = change.value.length === change.size;
          return (
            <li
              key={change.modRevision}
              className={change.tombstone ? 'history-tombstone' : undefined}
            >
              <Row lineGap={4} wrap className="history-head">
                <strong className="mono">{change.modRevision}</strong>
                <span className="quiet">
                  {change.tombstone
                    ? messages.history.tombstone
                    : messages.history.version(change.version)}
                  {!change.tombstone && change.version === 1 && ` · ${messages.history.created}`}
                  {isNow && ` · ${messages.history.newest}`}
                </span>
                {isEarlierValue && isWhole && (
                  <Button
                    variant="link"
                    aria-label={messages.history.backLabel(change.modRevision)}
                    onClick={() => {
                      restore(change.value);
                    }}
                  >
                    {messages.history.back}
                  </Button>
                )}
              </Row>
              {isEarlierValue && !isWhole && (
                <p className="quiet">{messages.history.tooLarge(VALUE_BYTES_MAX / 1024)}</p>
              )}
              <ValueDiff
                before={change.before}
                after={change.tombstone ? undefined : change.value}
                excerpt={change.excerpt}
              />
            </li>
          );
        })}
      </Stack>
      <Pager
        cursors={cursors}
        next={answer.more ? answer.changes.at(-1)?.modRevision : undefined}
      />
      {answer.compactRevision > 0 && (
        <Card as="p" padding="compact" tone="muted" gap={6} className="data-note quiet">
          {messages.history.compacted(answer.compactRevision)}
        </Card>
      )}
    </>
  );
}
