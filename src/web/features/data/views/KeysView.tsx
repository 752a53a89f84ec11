/** A searchable tree or list of one member's keys, with key details and a form for new keys. */

import { useEffect, useEffectEvent, useMemo, useState, type JSX } from 'react';
import { equalBytes, toHex, type Bytes } from '#base/bytes.ts';
import { englishData } from '#i18n/en/data.ts';
import { shellWord, showBytes } from '#protocol/data/byte-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { lastShownRun, statusOf, type HistoryLink } from '#web/store/data-state.ts';
import type { KeyRange, StoredKey } from '#protocol/data/data.ts';
import { includesBytes, isOpenEnd } from '#protocol/data/key-range.ts';
import { listRows, treeRows, type KeyRow } from '#protocol/data/key-tree.ts';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { KeyDetail } from '#web/features/data/KeyDetail.tsx';
import { KeyList } from '#web/features/data/KeyList.tsx';
import { countText, KeyPager, Permissions, ScanControls } from '#web/features/data/KeyPaging.tsx';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { ifEdited, newPutDraft } from '#web/store/drafts.ts';
import { createPageStateHook } from '#web/features/data/parts/page-state.ts';
import {
  editFormOf,
  PutForm,
  useFormRun,
  useIsFormOpen,
  useToggleForm,
} from '#web/features/data/parts/PutForm.tsx';
import { parseQuorumRead } from '#web/features/data/parts/quorum-read.ts';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { useRevealResult } from '#web/features/data/parts/use-reveal-result.ts';
import { ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import {
  useDataMember,
  useFlags,
  useGeneration,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { useKeySearch } from '#web/features/data/parts/use-key-search.ts';
import { isAuthEnabled } from '#web/store/run-as.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const NONE: readonly StoredKey[] = [];
type Reading = 'serializable' | 'linearizable';

/** Folders start expanded if there are at most this many keys. */
const OPEN_UP_TO = 60;

const rowId = (key: Bytes): string => `k${toHex(key)}`;

/** Returns the arguments of an `etcdctl get` that reads a range. */
function getArguments({ key, rangeEnd }: KeyRange, flags: readonly string[]): readonly string[] {
  if (!isOpenEnd(rangeEnd)) return [...flags, '--', shellWord(key), shellWord(rangeEnd)];
  return equalBytes(key, rangeEnd)
    ? ["''", '--prefix', ...flags]
    : ['--from-key', ...flags, '--', shellWord(key)];
}

interface RowOptions {
  readonly isTree: boolean;
  readonly isExpanded: boolean;
  /** Whether other pages come before and after these keys. */
  readonly hasPrevious: boolean;
  readonly hasNext: boolean;
}

function useRows(
  keys: readonly StoredKey[],
  { isTree, isExpanded, hasPrevious, hasNext }: RowOptions,
): readonly [readonly KeyRow[], (path: string, open: boolean) => void] {
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const rows = useMemo(() => {
    const names = keys.map(({ key }) => showBytes(key));
    const edges = [...(hasPrevious ? names.slice(0, 1) : []), ...(hasNext ? names.slice(-1) : [])];
    const made = isTree
      ? treeRows(
          names,
          (path) => toggled.get(path) ?? (names.length <= OPEN_UP_TO || isExpanded),
          edges,
        )
      : listRows(names);
    return made.map((row) => {
      const stored = row.index === undefined ? undefined : keys[row.index];
      return stored === undefined ? row : { ...row, id: rowId(stored.key) };
    });
  }, [keys, isTree, isExpanded, hasPrevious, hasNext, toggled]);
  const toggle = (path: string, open: boolean): void => {
    setToggled((old) => new Map(old).set(path, open));
  };
  return [rows, toggle];
}

const useLastSelected = createPageStateHook<Bytes | undefined>(undefined);

/**
 * Starts with a linked key, or the one that was being edited when the user left this view.
 * @param isListed whether the list has loaded, which would otherwise push the card out of view
 * @param isQuorum whether the keys are read as the current user
 */
function useSelectedKey(
  isListed: boolean,
  isQuorum: boolean,
): readonly [...ReturnType<typeof useLastSelected>, HistoryLink | undefined] {
  const { setHistoryLink } = useActions();
  const incoming = useAppState(({ data }) => data.historyLink);
  const [link, setLink] = useState<HistoryLink>();
  const [last, setLast] = useLastSelected();
  const isEditing = useIsFormOpen(last && editFormOf(last));
  const [isShown, setShown] = useState(isEditing && incoming === undefined);
  if (isListed && incoming !== undefined && incoming !== link) setLink(incoming);
  const runAs = useAppState(({ drafts }) => drafts.runAs);
  const isEdited = useAppState(
    ({ drafts }) => last !== undefined && ifEdited(drafts.puts[editFormOf(last)]) !== undefined,
  );
  const [reader, setReader] = useState(runAs);
  if (reader !== runAs) {
    setReader(runAs);
    setLink(undefined);
    // The user may be logging in to send an edit that was denied.
    setShown((isShown || link !== undefined) && isEdited && !isQuorum);
  }
  useEffect(() => {
    if (link === undefined) return;
    setLast(link.key);
    setHistoryLink(undefined);
  }, [link, setLast, setHistoryLink]);
  const select = (next: Bytes | undefined): void => {
    setLast(next);
    setShown(true);
    setLink(undefined);
  };
  return [link?.key ?? (isShown ? last : undefined), select, link];
}

/** Calls back when one of this view's puts or deletes has just succeeded for the current user. */
function useOwnWrites(callback: () => void): void {
  const { store } = usePage().playground;
  const onWrite = useEffectEvent(callback);
  useEffect(
    () =>
      store.subscribe((state, previous) => {
        if (state.data.runs === previous.data.runs) return;
        const pending = previous.data.runs.filter(
          ({ view, output, listsKeys, readsKey }) =>
            view === 'keys' && output.busy && !listsKeys && !readsKey,
        );
        const written = lastShownRun(
          state,
          (run) => statusOf(run) === 'ok' && pending.some(({ id }) => id === run.id),
        );
        if (written !== undefined) onWrite();
      }),
    [store],
  );
}

function LayoutSwitch({
  isTree,
  onChange,
}: {
  readonly isTree: boolean;
  readonly onChange: (isTree: boolean) => void;
}): JSX.Element {
  const messages = useMessages(englishData);
  return (
    <Segmented
      aria-label={messages.keys.names}
      title={messages.keys.treeExplained}
      value={isTree}
      options={[
        [true, messages.keys.tree],
        [false, messages.keys.list],
      ]}
      onChange={onChange}
    />
  );
}

export function KeysView(): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, internals } = useFlags();
  const { etcdctl, run, last, isCurrent } = useViewCommands('keys');
  const [reading, setReading] = useState<Reading>('serializable');
  const member = useDataMember()?.name;
  const generation = useGeneration();
  // A read that follows the user's own write `replaces` an earlier one.
  const unasked = { id: 0, replaces: 0, range: '', generation };
  const [asked, setAsked] = useState(unasked);
  // A new cluster numbers its commands from the start.
  if (asked.generation !== generation) setAsked(unasked);
  const [typedPrefix, setPrefix] = useState('');
  const [typedSearch, setSearch] = useState('');
  const [isTree, setTree] = useState(true);
  const toggleNew = useToggleForm('new');
  const isNew = useIsFormOpen('new');
  const hasAuth = useAppState(isAuthEnabled);
  const isQuorum = reading === 'linearizable';
  const { search, needle, pageSize, unsearched, isPartial, searchesServer, pages, scanner } =
    useKeySearch(typedPrefix, typedSearch, !isQuorum);
  const scan = scanner?.scan;
  const { page } = pages;
  const [chosen, setChosen, link] = useSelectedKey(page !== undefined, isQuorum);
  const rangeId = `${toHex(pages.range.key)} ${toHex(pages.range.rangeEnd)}`;

  const askedRun = useAppState((state) =>
    lastShownRun(state, (one) => one.id === asked.id && asked.range === rangeId),
  );
  // The earlier list stays until then, so that the view does not jump.
  const listedRun = useAppState((state) =>
    askedRun?.output.busy === true
      ? lastShownRun(state, (one) => one.id === asked.replaces)
      : askedRun,
  );
  const answer = useMemo(() => {
    if (listedRun === undefined || statusOf(listedRun) !== 'ok') return undefined;
    const read = parseQuorumRead(outputText(listedRun.output));
    return (
      read && { ...read, keys: read.keys.map((kv) => ({ ...kv, isValueOmitted: !internals })) }
    );
  }, [listedRun, internals]);
  const quorumRun = askedRun !== undefined && isCurrent(askedRun) ? askedRun : undefined;
  const confirmed = quorumRun && answer;
  const listed = isQuorum
    ? confirmed?.keys
    : (scan?.matches ?? (page?.error === undefined ? page?.keys : undefined));
  const keys = useMemo(
    () =>
      (needle.length === 0 ? listed : listed?.filter(({ key }) => includesBytes(key, needle))) ??
      NONE,
    [listed, needle],
  );
  const hasPrevious = pages.cursors.current !== undefined;
  const hasNext = (scan ?? page)?.next !== undefined;
  const isNarrowed = search !== '' || typedPrefix !== '';
  const [rows, toggle] = useRows(keys, {
    isTree,
    isExpanded: isNarrowed || hasPrevious,
    hasPrevious,
    hasNext,
  });
  const askQuorum = (replaces = 0): void => {
    const flags = [`--limit=${pageSize}`, ...(internals ? [] : ['--keys-only']), '-w', 'json'];
    const id = run(etcdctl('get', ...getArguments(pages.range, flags)), { listsKeys: true });
    setAsked({ id, replaces, range: rangeId, generation });
  };
  useOwnWrites(() => {
    if (isQuorum) askQuorum(confirmed && listedRun?.id);
  });
  const revision = isQuorum ? (answer?.revision ?? 0) : 0;
  // The result of the write stays in view, unless the read after it fails.
  const isRefresh = asked.replaces !== 0 && confirmed !== undefined;
  const quorumStatus = useRevealResult<HTMLParagraphElement>(isRefresh ? undefined : quorumRun);
  const isEditing = useIsFormOpen(chosen && editFormOf(chosen));
  const newKeyRun = useFormRun('new');
  const shownRun = last === newKeyRun ? undefined : last;
  const putKey = shownRun?.put?.key ?? (isEditing ? shownRun?.formKey : undefined);
  const isPutOfChosen = chosen !== undefined && putKey !== undefined && equalBytes(putKey, chosen);
  const isStoreEmpty = listed?.length === 0 && !isNarrowed && !isPartial;
  const emptyText =
    isNarrowed && !hasPrevious && !hasNext ? messages.keys.noMatch : messages.keys.emptyPage;
  return (
    <div className="data-view">
      <Row wrap align="end" className="fields fields-asked">
        <MemberSelect />
        {writes && (
          <ChoiceField
            label={messages.keys.read}
            value={reading}
            choices={[
              ['serializable', messages.keys[hasAuth ? 'inside' : 'serializable']],
              ['linearizable', messages.keys.linearizable],
            ]}
            onChange={(next) => {
              setReading(next);
              if (next === 'linearizable') askQuorum();
            }}
          />
        )}
      </Row>
      {isQuorum && (
        <Card padding="compact" tone="muted" gap={6} className="data-note">
          <p className="quiet">{messages.keys.linearizableExplained}</p>
          <p ref={quorumStatus} role="status">
            {quorumRun === undefined && messages.keys.quorumUnread}
            {confirmed !== undefined && `${messages.keys.quorumSaid(confirmed.revision)} `}
            {quorumRun?.output.busy === true && messages.keys.quorumWaits}
            {quorumRun !== undefined && !quorumRun.output.busy && confirmed === undefined && (
              <span className="data-error">
                {messages.keys.quorumFailed} {outputText(quorumRun.output)}
              </span>
            )}
          </p>
          <Button disabled={quorumRun?.output.busy === true} onClick={() => askQuorum()}>
            {messages.keys.readAgain}
          </Button>
        </Card>
      )}
      {(!internals || isPartial || (hasAuth && isQuorum) || typedPrefix !== '') && (
        <Row align="end" className="fields">
          <TextField label={messages.keys.prefix} value={typedPrefix} onChange={setPrefix} />
        </Row>
      )}
      <Row align="end" className="fields">
        <TextField label={messages.keys.search} value={typedSearch} onChange={setSearch} />
        <LayoutSwitch isTree={isTree} onChange={setTree} />
        {writes && (
          <Button
            aria-expanded={isNew}
            onClick={() => {
              toggleNew(newPutDraft());
            }}
          >
            {messages.keys.newKey}
          </Button>
        )}
      </Row>
      <PutForm view="keys" id="new" />
      {!isQuorum && page?.error !== undefined && <ReadError error={page.error} />}
      <Permissions page={unsearched?.readable === undefined ? page : unsearched} />
      {scanner !== undefined && <ScanControls scanner={scanner} text={search} />}
      {!isQuorum && page !== undefined && page.error === undefined && (
        <p className="quiet" role="status">
          {search === '' || (searchesServer && (hasPrevious || hasNext))
            ? countText(page, pages, messages)
            : messages.keys.found(keys.length)}
        </p>
      )}
      {scan === undefined && <KeyPager pages={pages} />}
      {rows.length > 0 ? (
        <KeyList
          key={rangeId}
          isShort={chosen !== undefined}
          rows={rows}
          keys={keys}
          revision={revision}
          selected={chosen === undefined ? undefined : rowId(chosen)}
          onSelect={(row) => {
            setChosen(row.index === undefined ? undefined : keys[row.index]?.key);
          }}
          onToggle={(row, open) => {
            toggle(row.id.slice(1), open);
          }}
        />
      ) : (
        listed !== undefined &&
        scan === undefined && (
          // Keeps an open form in place when the last key is deleted.
          <p className={isEditing ? 'empty key-list-short' : 'empty'}>
            {isStoreEmpty ? (writes ? messages.keys.empty : messages.keys.none) : emptyText}
          </p>
        )
      )}
      {writes && isStoreEmpty && !isNew && !isEditing && !isQuorum && (
        <Button
          variant="primary"
          className="data-start"
          onClick={() => {
            toggleNew(newPutDraft());
          }}
        >
          {messages.keys.newKey}
        </Button>
      )}
      {chosen !== undefined && (
        <KeyDetail
          key={rowId(chosen)}
          subject={chosen}
          link={link}
          listed={page?.keys}
          confirmed={isQuorum && quorumRun?.sender?.member === member ? confirmed : undefined}
          quorumRevision={revision}
          lastPut={isPutOfChosen ? shownRun : undefined}
          onClose={() => {
            setChosen(undefined);
          }}
        />
      )}
      <RunLine run={isPutOfChosen ? undefined : shownRun} />
    </div>
  );
}
