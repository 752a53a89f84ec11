/** The Raft log's card: a title, a key, and a row of entries for each member. */

import { memo, useState, type JSX } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import type { PlaygroundState } from '#web/store/state.ts';
import { GlossaryText } from '#web/shared/glossary/GlossaryText.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { canCompareLogs, logStatus } from '#web/features/log/log-agreement.ts';
import { LogMatrix } from '#web/features/log/LogMatrix.tsx';
import { illustrationOf } from '#web/store/navigation/illustration.ts';
import '#web/features/log/log.css';

const NO_MEMBERS: readonly MemberView[] = [];
const membersOf = ({ frame }: PlaygroundState): readonly MemberView[] =>
  frame?.members ?? NO_MEMBERS;

/** The fields that the matrix shows. Others, such as timers, change with every heartbeat. */
const DRAWN = [
  'name',
  'life',
  'role',
  'incarnation',
  'log',
  'term',
  'lastIndex',
  'lastTerm',
  'commit',
  'applied',
  'progress',
] as const;
const isSameLog = (a: readonly MemberView[], b: readonly MemberView[]): boolean =>
  a.length === b.length &&
  a.every((member, at) => DRAWN.every((field) => member[field] === b[at]?.[field]));

/** Returns the members, and renders again only when something that a log shows has changed. */
export function useLogMembers(): readonly MemberView[] {
  const [select] = useState(() => {
    let shown = NO_MEMBERS;
    return (state: PlaygroundState): readonly MemberView[] => {
      const members = membersOf(state);
      if (!isSameLog(shown, members)) shown = members;
      return shown;
    };
  });
  return useAppState(select);
}

interface HeaderProps {
  readonly leader: string | undefined;
  readonly detailed: boolean;
  /** A summary of whether the logs match. */
  readonly status: string | undefined;
}

const Header = memo(function Header({ leader, detailed, status }: HeaderProps): JSX.Element {
  const { log } = useMessages();
  const { setPanelOpen } = useActions();
  const detail = detailed && leader !== undefined ? log.leaderKnows(leader) : log.termKey;
  return (
    <header className="log-title">
      <h2>{log.title}</h2>
      <span className="log-status quiet">{status}</span>
      <p className="log-key one-row quiet">
        {[...log.key, detail].map((text) => (
          <span key={text}>
            <GlossaryText text={text} />
          </span>
        ))}
      </p>
      <Button
        variant="icon"
        aria-label={log.close}
        title={log.close}
        onClick={() => setPanelOpen('log', false)}
      >
        ×
      </Button>
    </header>
  );
});

export function LogCard(): JSX.Element {
  const messages = useMessages();
  const members = useLogMembers();
  const leader = useAppState((state) =>
    state.frame?.headline.type === 'leader' ? state.frame.headline.leader : undefined,
  );
  const detailed = useAppState(({ selected }) => selected?.type === 'member');
  const isSubject = useAppState(
    (state) => state.hasSquares || illustrationOf(state)?.picture.panel === 'log',
  );
  const height = useAppState((state) => state.preferences.sizes.log);
  const canCompare = useAppState(({ frame }) => canCompareLogs(frame?.safety ?? []));
  const removed = useAppState(({ frame }) => frame?.membership?.removed);
  const status = logStatus(members, messages, canCompare, removed);
  return (
    <Card
      as="section"
      className="log-card"
      data-subject={isSubject}
      aria-label={messages.log.title}
      style={height > 0 ? { height, maxHeight: 'none' } : {}}
    >
      <Header leader={leader} detailed={detailed} status={status} />
      <LogMatrix members={members} leader={leader} detailed={detailed} />
    </Card>
  );
}
