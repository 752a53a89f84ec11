/** The `log` panel of a guided lesson: one row of entries per member. */

import { useState, type JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { GuidedView, LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { logLayout, type LogLayout } from '#web/features/course/panels/log/log-layout.ts';
import {
  countCopies,
  needsLegend,
  rowParts,
  stillOverwritten,
  type LogMoment,
  type OverwrittenEntry,
} from '#web/features/course/panels/log/log-rows.ts';
import { LogRowPart } from '#web/features/course/panels/log/LogRowPart.tsx';
import { MemberRow } from '#web/features/course/panels/MemberRow.tsx';
import { isRowOf, useMembers } from '#web/features/course/panels/members.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { useMemberStates } from '#web/features/course/picture/use-member-states.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import {
  useAppState,
  useMessages,
  useActions,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/course/panels/log/log-panel.css';

/** The width in characters of a hidden element that converts characters to px. */
const RULER_WIDTH = 10;
const STATES = ['uncommitted', 'committed', 'applied'] as const;

interface LogTableProps {
  readonly guided: GuidedView;
  readonly members: readonly MemberView[];
  readonly layout: LogLayout;
}

interface ColumnMarksProps {
  readonly index: number;
  /** The grid line at which the column starts. */
  readonly line: number;
  readonly highlights: readonly LessonHighlight[];
}

/** The parts that cover a whole column of the log: its outline, answer button and verdict. */
function ColumnMarks({ index, line, highlights }: ColumnMarksProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const { answerLesson } = useActions();
  const question = useAppState(({ lesson }) => (lesson?.click === 'entry' ? lesson : undefined));
  const isCorrect = question?.right === `${index}`;
  const isWrong = !isCorrect && question?.right !== undefined;
  return (
    <div
      className="panel-column"
      style={{ gridColumn: `${line} / span 1` }}
      {...highlightProps(
        highlights,
        (each) => each.kind === 'entry' && each.index === index && each.name === undefined,
      )}
    >
      {question?.phase === 'asking' && (
        <Button
          variant="plain"
          aria-label={messages.choose(index)}
          onClick={() => answerLesson(`${index}`)}
        />
      )}
      {(isCorrect || question?.chosen === `${index}`) && (
        <p data-verdict={isCorrect ? 'correct' : isWrong ? 'wrong' : 'open'}>
          <span aria-hidden>{isCorrect ? '✓' : isWrong ? '✕' : '?'}</span>
          <span className="visually-hidden">
            {index}: {isCorrect ? messages.correct : messages.chosen}
          </span>
        </p>
      )}
    </div>
  );
}

/** Returns the entries to strike out while a step plays. */
function useOverwritten(members: readonly MemberView[]): readonly OverwrittenEntry[] {
  const generation = useAppState((state) => state.frame?.run.generation);
  // The time is read without subscribing, because it only matters when the members change.
  const now = usePage().playground.store.getState().frame?.now ?? 0;
  const isPlaying = useAppState(({ lesson }) => lesson?.phase === 'playing');
  const moment = { members, generation, now, isPlaying };
  const [seen, setSeen] = useState<LogMoment>({ ...moment, entries: [] });
  if (seen.members === members && seen.isPlaying === isPlaying) return seen.entries;
  const entries = stillOverwritten(seen, moment);
  setSeen({ ...moment, entries });
  return entries;
}

function LogTable({ guided, members, layout }: LogTableProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const overwritten = useOverwritten(members);
  const { highlights } = guided;
  const { columns, facts } = layout;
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
                  {...{ part, member, guided, layout }}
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
                    {facts === 'full'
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
  const messages = useMessages(englishLessonPanels).log;
  const isAsking = useAppState(
    ({ lesson }) => lesson?.click === 'entry' && lesson.phase === 'asking',
  );
  // A learner who plays a member must not see more than that member knows.
  const isTakenOver = useAppState(({ takeover }) => takeover !== undefined);
  const voters = useMemberStates(undefined)?.voters;
  const texts = guided.highlights.flatMap(({ kind, name, index }) => {
    if (kind !== 'entry' || name !== undefined || index === undefined) return [];
    if (isTakenOver || voters === undefined) return [];
    const { type, count, total } = countCopies(members, voters, index);
    if (type === 'conflict') return messages.conflict(index);
    const isEveryRow =
      total === members.length && members.every((each) => voters.includes(each.name));
    const group = isEveryRow ? messages.members(total) : messages.voters(total);
    return messages[type === 'stored' ? 'copies' : 'compacted'](index, count, group);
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
  const messages = useMessages(englishLessonPanels).log;
  const members = useMembers();
  const question = useAppState(({ lesson }) => (lesson?.click === 'entry' ? lesson : undefined));
  const [body, bodySize] = useSize<HTMLDivElement>();
  const [ruler, rulerSize] = useSize<HTMLSpanElement>();
  const entries = guided.highlights.filter(({ kind }) => kind === 'entry');
  const pinned = [...entries.map(({ index }) => index), question?.chosen, question?.right];
  const hasTerms = guided.picture.details.includes('terms');
  const layout = logLayout(members, {
    width: (bodySize.width / Math.max(1, rulerSize.width)) * RULER_WIDTH,
    pinned: pinned.map(Number).filter((index) => index > 0),
    hasTerms,
    hasFacts: guided.highlights.some(({ kind }) => kind === 'row'),
    hasCallout: question !== undefined || entries.some(({ name }) => name === undefined),
    words: messages,
  });
  const legend =
    needsLegend(members, hasTerms) &&
    STATES.filter((state) => state !== 'applied' || !layout.isCompact).map((state) => (
      <span key={state} className="panel-legend">
        <span className="panel-entry term-0" data-state={state} />
        {messages[state]}
      </span>
    ));
  return (
    <PanelCard guided={guided} title={messages.title} note={legend}>
      <div
        className="panel-log"
        data-wide={layout.isCalloutBeside || undefined}
        data-compact={layout.isCompact || undefined}
        ref={body}
      >
        <span className="panel-ruler" ref={ruler} />
        <LogTable guided={guided} members={members} layout={layout} />
        <Callouts guided={guided} members={members} />
      </div>
    </PanelCard>
  );
}
