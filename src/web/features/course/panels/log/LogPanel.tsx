/** The `log` panel of a guided lesson: one row of entries per member. */

import type { JSX } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { ColumnMarks } from '#web/features/course/panels/log/ColumnMarks.tsx';
import { logLayout, type LogLayout } from '#web/features/course/panels/log/log-layout.ts';
import { countCopies, rowParts } from '#web/features/course/panels/log/log-rows.ts';
import { LogRowPart } from '#web/features/course/panels/log/LogRowPart.tsx';
import { useOverwritten } from '#web/features/course/panels/log/use-overwritten.ts';
import { MemberRow } from '#web/features/course/panels/MemberRow.tsx';
import { isRowOf, useMembers } from '#web/features/course/panels/members.ts';
import { usePanelMessages } from '#web/features/course/panels/panel-messages.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/course/panels/log/log-panel.css';

/** Widths in characters. The ruler is a hidden element that converts them to px. */
const WIDTH = { ruler: 10, name: 8, facts: 25, briefFacts: 16, callout: 20, wide: 88 } as const;
const FACT_STYLES = ['facts', 'briefFacts'] as const;
const STATES = ['uncommitted', 'committed', 'applied'] as const;

interface LogTableProps {
  readonly guided: GuidedView;
  readonly members: readonly MemberView[];
  readonly layout: LogLayout;
  /** How highlighted rows show their commit index and last entry, if there are any. */
  readonly facts: (typeof FACT_STYLES)[number] | undefined;
}

function LogTable({ guided, members, layout, facts }: LogTableProps): JSX.Element {
  const messages = usePanelMessages().log;
  const overwritten = useOverwritten(members);
  const { highlights } = guided;
  const { columns, textOf } = layout;
  const tracks = columns.map(({ width }) => `minmax(0, calc(${width} * var(--char)))`);
  const factNames = facts === undefined ? [] : [messages.commit, messages.last];
  const template = ['max-content', ...tracks, ...factNames.map(() => 'max-content')].join(' ');
  const indexes = columns.map(({ from, to }) => (from === to ? from : `${from}–${to}`));
  return (
    <div className="panel-grid" style={{ gridTemplateColumns: template }}>
      <table>
        <TableHead columns={[messages.index, ...indexes, ...factNames]} />
        <tbody>
          {members.map((member) => (
            <MemberRow key={member.name} member={member} highlights={highlights}>
              {rowParts(member, columns).map((part) => (
                <LogRowPart
                  key={part.from}
                  {...{ part, member, guided, textOf }}
                  overwritten={
                    overwritten.find(
                      ({ member: name, cell }) =>
                        name === member.name && cell.index === part.from && part.to === part.from,
                    )?.cell
                  }
                />
              ))}
              {facts !== undefined && highlights.some((each) => isRowOf(each, member)) && (
                <>
                  <td className="panel-fact">{member.commit}</td>
                  <td className="panel-fact">
                    {facts === 'facts'
                      ? messages.lastEntry(member.lastTerm, member.lastIndex)
                      : `t${member.lastTerm}, ${member.lastIndex}`}
                  </td>
                </>
              )}
            </MemberRow>
          ))}
        </tbody>
      </table>
      {columns.map(
        ({ type, from }, at) =>
          type === 'entry' && (
            <ColumnMarks key={from} index={from} line={at + 2} highlights={highlights} />
          ),
      )}
    </div>
  );
}

function Callouts({ guided, members }: Pick<LogTableProps, 'guided' | 'members'>): JSX.Element {
  const messages = usePanelMessages().log;
  const isAsking = useAppState(
    ({ lesson }) => lesson?.click === 'entry' && lesson.phase === 'asking',
  );
  const current = members.filter(({ ended }) => ended !== 'removed');
  const texts = guided.highlights.flatMap(({ kind, name, index }) => {
    if (kind !== 'entry' || name !== undefined || index === undefined) return [];
    const copies = countCopies(current, index);
    if (copies === 'conflict') return messages.conflict(index);
    const compacted = current.filter(({ log }) => log.compactedTo >= index).length;
    return compacted > 0
      ? messages.compacted(index, compacted, current.length)
      : messages.copies(index, copies, current.length);
  });
  return (
    <ul className="panel-callouts">
      {[...new Set(isAsking ? [messages.chooseHint] : texts)].slice(0, 2).map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
}

export function LogPanel({ guided }: { readonly guided: GuidedView }): JSX.Element {
  const messages = usePanelMessages().log;
  const members = useMembers();
  const question = useAppState(({ lesson }) => (lesson?.click === 'entry' ? lesson : undefined));
  const [body, bodySize] = useSize<HTMLDivElement>();
  const [ruler, rulerSize] = useSize<HTMLSpanElement>();
  const width = (bodySize.width / Math.max(1, rulerSize.width)) * WIDTH.ruler;
  const isWide = width >= WIDTH.wide;
  const hasFacts = guided.highlights.some(({ kind }) => kind === 'row');
  const entries = guided.highlights.filter(({ kind }) => kind === 'entry');
  const hasCallout = question !== undefined || entries.some(({ name }) => name === undefined);
  const pinned = [...entries.map(({ index }) => index), question?.chosen, question?.right];
  const layoutBeside = (facts: LogTableProps['facts']): LogLayout =>
    logLayout(members, {
      room:
        width -
        WIDTH.name -
        (facts === undefined ? 0 : WIDTH[facts]) -
        (isWide && hasCallout ? WIDTH.callout : 0),
      pinned: pinned.map(Number).filter((index) => index > 0),
      hasTerms: guided.picture.details.includes('terms'),
      noOp: messages.noOp,
    });
  // Readable entries matter more than the facts, which repeat what a row already shows.
  const facts = hasFacts
    ? FACT_STYLES.find((style) => (isWide || style !== 'facts') && layoutBeside(style).fits)
    : undefined;
  const layout = layoutBeside(facts);
  const legend = STATES.map((state) => (
    <span key={state} className="panel-entry term-0" data-state={state}>
      {messages[state]}
    </span>
  ));
  return (
    <PanelCard guided={guided} title={messages.title} note={legend}>
      <div className="panel-log" data-wide={isWide || undefined} ref={body}>
        <span className="panel-ruler" ref={ruler} />
        <LogTable guided={guided} members={members} layout={layout} facts={facts} />
        <Callouts guided={guided} members={members} />
      </div>
    </PanelCard>
  );
}
