/** Shows the store at any revision, that revision's changes, and the compacted range. */

import { useRef, useState, type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { byteId, showBytes } from '#protocol/data/byte-text.ts';
import type { StoredChange } from '#protocol/data/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { revisionTrack, type RevisionMark } from '#web/features/data/drawing/revision-track.ts';
import { RevisionTrackDrawing } from '#web/features/data/drawing/RevisionTrackDrawing.tsx';
import { ValuePreview } from '#web/features/data/KeyList.tsx';
import { countText, KeyPager, Permissions } from '#web/features/data/KeyPaging.tsx';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useGeneration,
  useViewCommands,
  useLive,
} from '#web/features/data/parts/use-data.ts';
import { useKeyPages } from '#web/features/data/parts/use-keys.ts';
import { ValueDiff } from '#web/features/data/parts/ValueDiff.tsx';
import { useActions, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
const MARKS_MAX = 1000;
const PAGE = 50;
const CHANGES_MAX = 100;
/**
 * To report an old revision's changes, etcd reads every later change too, so further back the user
 * has to ask.
 */
const RECENT_REVISIONS = 100;
const TRACK_PX = 34;

function marksOf(changes: readonly StoredChange[]): readonly RevisionMark[] {
  const byRevision = new Map<number, RevisionMark>();
  for (const { modRevision: revision, tombstone } of changes) {
    const old = byRevision.get(revision);
    byRevision.set(revision, {
      revision,
      keys: (old?.keys ?? 0) + 1,
      deletes: (old?.deletes ?? false) || tombstone,
    });
  }
  return [...byRevision.values()];
}

interface Marks {
  /** The cluster and member that were read. */
  readonly id: string;
  readonly marks: readonly RevisionMark[];
  /** The newest revision that has been read. */
  readonly revision: number;
  readonly compactRevision: number;
}

/** Returns a mark for each recent revision. A real cluster is asked for each revision only once. */
function useMarks(member: string | undefined): Marks | undefined {
  const { source } = usePage().playground;
  const last = useRef<Marks>(undefined);
  const id = `${useGeneration()} ${member}`;
  const read = async (name: string): Promise<Marks | undefined> => {
    const known = !source.flags.internals && last.current?.id === id ? last.current : undefined;
    const answer = await source.ask({
      type: 'changes',
      member: name,
      ...ALL,
      before: 0,
      from: (known?.revision ?? 0) + 1,
      limit: MARKS_MAX,
    });
    if (answer.error !== undefined) return known;
    const marks = [...marksOf(answer.changes), ...(known?.marks ?? [])].slice(0, MARKS_MAX);
    const compactRevision = Math.max(answer.compactRevision, known?.compactRevision ?? 0);
    last.current = { id, marks, revision: answer.revision, compactRevision };
    return last.current;
  };
  return useLive(id, member === undefined ? undefined : () => read(member), 'store');
}

function ChangeList({ changes }: { readonly changes: readonly StoredChange[] }): JSX.Element {
  const messages = useMessages(englishData);
  const { setHistoryLink } = useActions();
  return (
    <>
      <Stack as="ul" className="changes">
        {changes.slice(0, CHANGES_MAX).map((change, i) => (
          <li key={i}>
            <span className={`change-kind ${change.tombstone ? 'change-delete' : 'change-put'}`}>
              {change.tombstone ? `− ${messages.revisions.deleted}` : `+ ${messages.revisions.put}`}
            </span>
            <strong className="mono">{showBytes(change.key)}</strong>
            <Button
              variant="link"
              aria-label={messages.history.title(showBytes(change.key))}
              onClick={() => setHistoryLink(change)}
            >
              {messages.keys.history}
            </Button>
            <ValueDiff
              before={change.before}
              after={change.tombstone ? undefined : change.value}
              excerpt={change.excerpt}
            />
          </li>
        ))}
      </Stack>
      {changes.length > CHANGES_MAX && (
        <p className="quiet">{messages.revisions.someChanges(CHANGES_MAX)}</p>
      )}
    </>
  );
}

export function RevisionsView(): JSX.Element {
  const messages = useMessages(englishData);
  const member = useDataMember();
  const { writes, internals } = useFlags();
  const { etcdctl, run, last } = useViewCommands('revisions');
  const [wanted, setWanted] = useState<number>();
  const [typed, setTyped] = useState('');
  const [box, { width }] = useSize<HTMLDivElement>();
  const newest = member?.revision ?? 1;
  const [isRejected, setRejected] = useState(false);
  // Rewinding, or a member that lags, can put the wanted revision in the future.
  const isAhead = wanted !== undefined && wanted > newest;
  const revision = isAhead ? newest : (wanted ?? newest);
  const name = member?.name;
  const history = useMarks(name);
  const pages = useKeyPages(ALL, PAGE, revision);
  const store = pages.page;
  const [requested, setRequested] = useState<number>();
  const isCostly = !internals && newest - revision > RECENT_REVISIONS && requested !== revision;
  const changed = useData(
    name === undefined || isCostly
      ? undefined
      : {
          type: 'changes',
          member: name,
          ...ALL,
          before: revision + 1,
          from: revision,
          limit: CHANGES_MAX + 1,
        },
    Math.min(revision, newest),
  );
  const marks = history?.marks ?? [];
  // Some sources report the compact revision only with the changes.
  const compact = Math.max(store?.compactRevision ?? 0, history?.compactRevision ?? 0);
  const track = revisionTrack({
    newest,
    compact,
    shown: revision,
    marks,
    width: Math.max(120, width),
    height: TRACK_PX,
  });
  const here = (changed?.changes ?? []).filter(({ modRevision }) => modRevision === revision);
  const go = (to: number): void => {
    setWanted(to >= newest ? undefined : Math.max(1, to));
    setRejected(false);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    // A Chinese input method can type full-width digits.
    const text = typed.normalize('NFKC').trim();
    if (text === '') return go(newest);
    const to = /^\d+$/.test(text) ? Number(text) : 0;
    // A compacted revision is accepted, so that etcd's own error explains it.
    const isValid = to >= 1 && to <= newest;
    if (isValid) setWanted(to);
    setRejected(!isValid);
  };
  const isGone = compact > 0 && revision < compact;
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.revisions.explained}</p>
      <Row align="end" className="fields">
        <MemberSelect />
        <Row as="form" align="end" className="fields" onSubmit={submit}>
          <TextField
            label={messages.revisions.go}
            value={typed}
            onChange={setTyped}
            numeric
            small
            placeholder={String(revision)}
          />
        </Row>
      </Row>
      {(isRejected || isAhead || isGone) && newest >= 1 && (
        <p className="data-error" role="status">
          {messages.revisions.range(Math.max(1, compact), newest)}
        </p>
      )}
      <Stack gap={4} className="revision-slider" ref={box}>
        <RevisionTrackDrawing track={track} label={messages.revisions.marks} />
        <input
          type="range"
          min={1}
          max={Math.max(newest, 1)}
          value={Math.min(revision, newest)}
          aria-label={messages.revisions.slider}
          aria-valuetext={messages.revisions.of(revision, newest)}
          onChange={(event) => {
            go(Number(event.target.value));
          }}
        />
        <Row lineGap={6} wrap>
          <Button
            aria-label={messages.revisions.older}
            disabled={revision <= 1}
            onClick={() => {
              go(revision - 1);
            }}
          >
            ‹
          </Button>
          <output className="mono revision-now">{messages.revisions.of(revision, newest)}</output>
          <Button
            aria-label={messages.revisions.newer}
            disabled={revision >= newest}
            onClick={() => {
              go(revision + 1);
            }}
          >
            ›
          </Button>
          <Button
            variant="link"
            disabled={wanted === undefined}
            onClick={() => {
              go(newest);
            }}
          >
            {messages.revisions.now}
          </Button>
          {compact > 1 && (
            <span className="quiet compacted-note">
              {messages.revisions.compactedPart(compact)}
            </span>
          )}
        </Row>
      </Stack>
      {store?.error !== undefined && (
        <Card padding="compact" tone="muted" gap={6} className="data-note" role="alert">
          <ReadError error={store.error} />
          {isGone && <p className="quiet">{messages.revisions.compactedExplained}</p>}
        </Card>
      )}
      {store !== undefined && store.error === undefined && (
        <>
          <h3>{messages.revisions.changes(revision)}</h3>
          {isCostly && (
            <Card padding="compact" tone="muted" gap={6} className="data-note">
              <p>{messages.revisions.costly}</p>
              <Button
                onClick={() => {
                  setRequested(revision);
                }}
              >
                {messages.revisions.readChanges}
              </Button>
            </Card>
          )}
          {changed?.error !== undefined && <ReadError error={changed.error} />}
          {changed !== undefined && changed.error === undefined && here.length === 0 && (
            <p className="empty">{messages.revisions.noChanges}</p>
          )}
          <ChangeList changes={here} />
          <h3>{messages.revisions.whole(revision)}</h3>
          <Permissions page={store} />
          {store.keys.length === 0 ? (
            <p className="empty">
              {store.next === undefined && pages.cursors.current === undefined
                ? messages.revisions.empty
                : messages.keys.emptyPage}
            </p>
          ) : (
            <table className="table">
              <caption>{countText(store, pages, messages)}</caption>
              <TableHead
                columns={[messages.keys.key, messages.keys.value, messages.keys.modified]}
              />
              <tbody>
                {store.keys.map((kv) => (
                  <tr
                    key={byteId(kv.key)}
                    className={kv.modRevision === revision ? 'row-now' : undefined}
                  >
                    <th scope="row" className="mono">
                      {kv.modRevision === revision && <span aria-hidden="true">• </span>}
                      {showBytes(kv.key)}
                    </th>
                    <td className="mono table-value">
                      <ValuePreview stored={kv} revision={store.readAt} />
                    </td>
                    <td className="mono">{kv.modRevision}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
          <KeyPager pages={pages} />
          {writes && (
            <div>
              <Button
                disabled={revision <= compact || newest <= 1}
                onClick={() => {
                  run(etcdctl('compact', String(revision)));
                }}
              >
                {messages.revisions.compact}
              </Button>
            </div>
          )}
        </>
      )}
      <RunLine run={last} />
    </div>
  );
}
