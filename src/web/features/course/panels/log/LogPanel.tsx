/** The `log` panel of a guided lesson: one row of entries per member. */

import { memo, type JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { MemberView } from '#protocol/frame.ts';
import { isAtStepEnd, viewerOf } from '#protocol/lesson.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { TallyCells } from '#web/features/cluster/drawing/flight/TallyMeter.tsx';
import { countCopies } from '#web/features/course/panels/log/count-copies.ts';
import { isRowOf, sourceMember } from '#web/features/course/panels/members.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import type { LogMark } from '#web/features/log/drawing/LogMarks.tsx';
import { markedPeers, type LogRow, type LogScene } from '#web/features/log/drawing/log-scene.ts';
import { FittedLog, PROGRESS_HEIGHT } from '#web/features/log/fitted/FittedLog.tsx';
import { useLogMembers } from '#web/features/log/LogCard.tsx';
import { logHeightStyle } from '#web/features/log/ScrollingLog.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { useAppState, useMessages, useActions } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/course/panels/log/log-panel.css';

/** This many squares fit beside the cluster. */
const NARROW_ENTRIES = 6;

const UNKNOWN_LOG: Omit<LogRow, 'name'> = {
  isUnknown: true,
  life: 'up',
  commit: 0,
  lastIndex: 0,
  log: { compactedTo: 0, bootstrapTo: 0, cells: [] },
};

/** The answer button and the verdict that cover a column. */
function ColumnAnswer({ index }: { readonly index: number }): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const { answerLesson } = useActions();
  const question = useAppState(({ lesson }) => lesson);
  const isCorrect = question?.right === `${index}`;
  const isWrong = !isCorrect && question?.right !== undefined;
  return (
    <div className="panel-column">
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

const columnAnswers = ({ columns, height }: LogScene, last: number): readonly JSX.Element[] =>
  columns
    .filter(({ type, from }) => type === 'entry' && from <= last)
    .map(({ from, x, width }) => (
      <foreignObject key={from} x={x - 2} width={width + 4} height={height}>
        <ColumnAnswer index={from} />
      </foreignObject>
    ));

interface CountsProps {
  readonly guided: PictureView;
  readonly members: readonly MemberView[];
  readonly hasTerms: boolean;
}

/** Counts the copies of the highlighted entries, or of those that a completed step names. */
function Counts({ guided, members, hasTerms }: CountsProps): readonly JSX.Element[] {
  const messages = useMessages(englishLessonPanels).log;
  const membership = useAppState(({ frame }) => frame?.membership);
  // The quorum may be the answer to an open question.
  const isAsking = useAppState(({ lesson }) => lesson?.phase === 'asking');
  const ending = useAppState(({ lesson, frame }) =>
    lesson && isAtStepEnd(lesson, frame?.now) ? lesson.guided?.ending : undefined,
  );
  if (membership === undefined) return [];
  const { voters } = membership;
  const quorum = isAsking ? undefined : membership.quorum;
  const size = { width: 10 * voters.length, height: 10 };
  const isEveryRow =
    voters.length === members.length && members.every(({ name }) => voters.includes(name));
  const group = messages[isEveryRow ? 'members' : 'voters'](voters.length);
  const highlighted = guided.picture.details.includes('no-counts') ? [] : guided.highlights;
  const indexes =
    ending?.copies ??
    highlighted.flatMap(({ kind, name, index }) =>
      kind === 'entry' && name === undefined ? (index ?? []) : [],
    );
  const counts = [...new Set(indexes)].flatMap((index) => {
    const copies = countCopies(members, voters, index);
    return copies.map(({ type, term, count }) => {
      const entry = messages.entry(index, hasTerms || copies.length > 1 ? term : undefined);
      return (
        <li key={`${index}.${term}`} className={termClass(hasTerms ? (term ?? 0) : 0)}>
          {type === 'stored' && quorum !== undefined && (
            <svg {...size} aria-hidden>
              <TallyCells
                {...size}
                tally={{ voters: voters.length, quorum, counted: count, uncounted: 0, refused: 0 }}
              />
            </svg>
          )}
          <span>
            {type === 'stored'
              ? messages.copies(entry, count, group, quorum)
              : messages.compacted(index, count, group)}
          </span>
        </li>
      );
    });
  });
  return counts.slice(0, 2);
}

export const LogPanel = memo(function LogPanel({
  guided,
}: {
  readonly guided: PictureView;
}): JSX.Element {
  const messages = useMessages();
  const words = useMessages(englishLessonPanels).log;
  const members = useLogMembers();
  const question = useAppState(({ lesson }) => (lesson?.click === 'entry' ? lesson : undefined));
  // A learner who plays a member must not see more than that member knows.
  const viewer = useAppState(({ lesson }) => lesson && viewerOf(lesson));
  const isKnown = ({ name }: MemberView): boolean => viewer === undefined || name === viewer;
  const isTakeover = useAppState(({ takeover }) => takeover !== undefined);
  const [box, size] = useSize<HTMLDivElement>();
  const { highlights, picture } = guided;
  const isSquare = picture.details.includes('squares');
  const hasTerms = isSquare || picture.details.includes('terms');
  const hasRoles = !isTakeover && (picture.details.includes('roles') || !picture.hasCluster);
  const rows = members.map((member): LogRow => {
    if (!isKnown(member)) return { ...UNKNOWN_LOG, name: member.name };
    return hasRoles ? member : { ...member, role: 'follower' };
  });
  const peers = picture.details.includes('progress')
    ? markedPeers(sourceMember(members), true)
    : undefined;
  const answers = [question?.chosen, question?.right].map(Number).filter((index) => index > 0);
  const marks = highlights.flatMap((highlight): readonly LogMark[] => {
    const { kind, name, index } = highlight;
    const id = highlightProps([highlight], () => true);
    // During a takeover a phone hides the cluster, so the row stands in for the member.
    if (kind === 'entry' || (kind === 'member' && isTakeover))
      return [{ member: name, index, ...id }];
    return members
      .filter((each) => isRowOf(highlight, each))
      .map((each) => ({ member: each.name, ...id }));
  });
  const notes = new Map(
    members
      .filter((member) => isKnown(member) && highlights.some((each) => isRowOf(each, member)))
      .map(({ name, commit, lastTerm, lastIndex }) => [
        name,
        words.facts(commit, lastTerm, lastIndex),
      ]),
  );
  const last = Math.max(
    ...members.map(({ lastIndex }) => lastIndex),
    ...marks.map(({ index = 0 }) => index),
  );
  const hasKey = hasTerms || members.some(({ commit, lastIndex }) => commit < lastIndex);
  const key = [...messages.log.key, ...(hasTerms ? [messages.log.termKey] : [])];
  const style: Record<string, number> = {
    ...logHeightStyle(rows),
    '--footer': peers === undefined ? 0 : PROGRESS_HEIGHT,
  };
  return (
    <PanelCard
      guided={guided}
      title={messages.log.title}
      note={
        hasKey && (
          <span className="log-key one-row">
            {key.map((text) => (
              <span key={text}>{text}</span>
            ))}
          </span>
        )
      }
    >
      <div
        className="panel-log"
        data-narrow={isSquare && last <= NARROW_ENTRIES}
        ref={box}
        style={style}
      >
        {size.width > 0 && (
          <FittedLog
            {...{ ...size, messages, isSquare, hasTerms, notes, peers }}
            rows={rows}
            marks={[...marks, ...answers.map((index) => ({ index }))]}
            overlay={(scene) => question && columnAnswers(scene, last)}
          />
        )}
      </div>
      <ul className="panel-callouts">
        {question?.phase === 'asking' ? (
          <li>{words.chooseHint}</li>
        ) : (
          !isTakeover && viewer === undefined && <Counts {...{ guided, members, hasTerms }} />
        )}
      </ul>
    </PanelCard>
  );
});
