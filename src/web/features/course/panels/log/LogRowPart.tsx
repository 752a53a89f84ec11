import type { JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import type { LogLayout } from '#web/features/course/panels/log/log-layout.ts';
import type { RowPart } from '#web/features/course/panels/log/log-rows.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface EntryProps {
  readonly cell: LogCell;
  readonly text: string;
  readonly hasTerms: boolean;
}

function Entry({ cell, text, hasTerms }: EntryProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const state = cell.applied ? 'applied' : cell.committed ? 'committed' : 'uncommitted';
  return (
    <span
      className={`panel-entry ${termClass(cell.term)}`}
      data-state={state}
      data-kind={cell.kind}
      title={cell.kind === 'empty' ? messages.noOp : cell.label}
    >
      {hasTerms && <b>{text === '' ? `t${cell.term}` : `t${cell.term} `}</b>}
      <span>{text}</span>
      <span className="visually-hidden"> {messages[state]}</span>
    </span>
  );
}

function Block({
  part,
  member,
  layout,
}: Pick<PartProps, 'part' | 'member' | 'layout'>): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const end = messages.upTo(member.lastIndex);
  // A narrow block has no room for the index, which its column heading shows.
  const compacted =
    layout.isCompact && part.span === 1
      ? messages.briefCompacted
      : messages.compactedTo(member.log.compactedTo);
  const text =
    part.type === 'snapshot'
      ? compacted
      : member.lastIndex < part.to
        ? end
        : part.type === 'startup' && !layout.isCompact
          ? messages.startup
          : '…';
  return (
    <span className="panel-block" data-type={part.type}>
      {text}
    </span>
  );
}

interface PartProps {
  readonly part: RowPart;
  readonly member: MemberView;
  readonly guided: GuidedView;
  readonly layout: LogLayout;
  /** The entry that was in this place until a moment ago. */
  readonly overwritten: LogCell | undefined;
}

/** One table cell of the log: an entry, a block of entries, or an empty place. */
export function LogRowPart({ part, member, guided, layout, overwritten }: PartProps): JSX.Element {
  const { textOf } = layout;
  const hasTerms = guided.picture.details.includes('terms');
  return (
    <td
      colSpan={part.span}
      style={{ gridColumn: `span ${part.span}` }}
      {...highlightProps(
        guided.highlights,
        ({ kind, name, index = 0 }) =>
          kind === 'entry' && name === member.name && index >= part.from && index <= part.to,
      )}
    >
      {part.type === 'entry' ? (
        <Entry cell={part.cell} text={textOf(part.cell)} hasTerms={hasTerms} />
      ) : (
        part.type !== 'missing' && <Block part={part} member={member} layout={layout} />
      )}
      {overwritten !== undefined && (
        <del key={overwritten.term} aria-hidden>
          <Entry cell={overwritten} text={textOf(overwritten)} hasTerms={hasTerms} />
        </del>
      )}
    </td>
  );
}
