/** The data view switcher and the active view. Loaded when the tab is first opened. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { viewsOf, type DataView } from '#protocol/data/data-view.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { KeysView } from '#web/features/data/views/KeysView.tsx';
import { LeasesView } from '#web/features/data/views/LeasesView.tsx';
import { LoadView } from '#web/features/data/views/LoadView.tsx';
import { MembersView } from '#web/features/data/views/MembersView.tsx';
import { RevisionsView } from '#web/features/data/views/RevisionsView.tsx';
import { StorageView } from '#web/features/data/views/StorageView.tsx';
import { TxnView } from '#web/features/data/views/TxnView.tsx';
import { UsersView } from '#web/features/data/views/UsersView.tsx';
import { useData, useDataMember, useFlags } from '#web/features/data/parts/use-data.ts';
import { V2View } from '#web/features/data/views/V2View.tsx';
import { WatchersView } from '#web/features/data/views/WatchersView.tsx';
import { RunAsField } from '#web/shared/components/RunAsField.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import '#web/shared/styles/forms.css';
import '#web/features/data/data.css';

/** Views that most runs never use. They stay hidden until requested or used. */
const RARE: readonly DataView[] = ['users', 'v2'];

/** Returns the rarely used views that have data to show. */
function useUsed(): ReadonlySet<DataView> {
  const member = useDataMember();
  const { internals } = useFlags();
  // Without access to internals, this would query the whole cluster.
  const isAsked = internals && member !== undefined;
  const auth = useData(isAsked ? { type: 'auth', member: member.name } : undefined);
  const v2 = useData(isAsked ? { type: 'v2', member: member.name } : undefined);
  return new Set<DataView>([
    ...(auth !== undefined && (auth.enabled || auth.users.length > 0 || auth.roles.length > 0)
      ? (['users'] as const)
      : []),
    ...(v2?.enabled === true ? (['v2'] as const) : []),
  ]);
}

/** Shows watcher counts per member, for sources that expose no further details. */
function WatcherCounts(): JSX.Element {
  const { watchers: messages } = useMessages(englishData);
  const members = useAppState(({ frame }) => frame?.members) ?? [];
  const counts = useData({ type: 'watchers' }, 'time')?.counts;
  const nameOf = (id: string): string => members.find((member) => member.id === id)?.name ?? id;
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.countsExplained}</p>
      {counts?.length === 0 && <p className="empty">{messages.noCounts}</p>}
      {counts !== undefined && counts.length > 0 && (
        <table className="table">
          <TableHead columns={Object.values(messages.counts)} />
          <tbody>
            {counts.map(({ member, watchers, streams, slow, pending }) => (
              <tr key={member}>
                <th scope="row">{nameOf(member)}</th>
                <td>{watchers}</td>
                <td>{streams}</td>
                <td className={slow > 0 ? 'data-error' : undefined}>{slow}</td>
                <td>{pending}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

function Body({ view }: { readonly view: DataView }): JSX.Element {
  const { internals } = useFlags();
  switch (view) {
    case 'keys':
      return <KeysView />;
    case 'revisions':
      return <RevisionsView />;
    case 'watchers':
      return internals ? <WatchersView /> : <WatcherCounts />;
    case 'leases':
      return <LeasesView />;
    case 'txn':
      return <TxnView />;
    case 'members':
      return <MembersView />;
    case 'storage':
      return <StorageView />;
    case 'load':
      return <LoadView />;
    case 'users':
      return <UsersView />;
    case 'v2':
      return <V2View />;
  }
}

export function DataViews(): JSX.Element {
  const messages = useMessages(englishData);
  const wanted = useAppState((state) => state.data.view);
  const { showData } = useActions();
  const used = useUsed();
  const [all, setAll] = useState(false);
  const able = viewsOf(useFlags());
  const view = able.includes(wanted) ? wanted : 'keys';
  const shown = able.filter(
    (each) => all || !RARE.includes(each) || used.has(each) || each === view,
  );
  const buttons = useRef<HTMLElement>(null);
  useEffect(() => {
    // On a phone, the buttons form one scrolling row. Skip the initial view so that a page with the
    // buttons further down stays at the top.
    const current = buttons.current?.querySelector('[aria-current]');
    if (view !== 'keys' || buttons.current?.scrollLeft !== 0) revealElement(current);
  }, [view]);
  // The Keys view can also read as the user.
  const unchecked = view === 'keys' ? messages.uncheckedKeys : messages.unchecked;
  return (
    <>
      <nav ref={buttons} className="data-tabs" aria-label={messages.title}>
        {shown.map((each) => (
          <Button
            key={each}
            variant="pill"
            aria-current={each === view ? 'page' : undefined}
            onClick={() => {
              showData(each);
            }}
          >
            {messages.views[each]}
          </Button>
        ))}
        {shown.length < able.length && (
          <Button
            variant="pill"
            onClick={() => {
              setAll(true);
            }}
          >
            {messages.more}
          </Button>
        )}
      </nav>
      <RunAsField note={view === 'txn' || view === 'load' ? undefined : unchecked} />
      <Body key={view} view={view} />
    </>
  );
}
