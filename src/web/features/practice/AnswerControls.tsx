/** The buttons below the picture: entries to append, the response, the term and the verdict. */

import { useId, type JSX } from 'react';
import { englishPractice } from '#i18n/en/practice.ts';
import {
  LOG_RULES,
  type AppendProblem,
  type PossibleProblem,
  type RepairProblem,
  type ReplyProblem,
} from '#protocol/practice.ts';
import { BLANK, type Answer } from '#web/features/practice/answer.ts';
import { columnCount } from '#web/features/practice/ProblemPicture.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ControlProps<P> {
  readonly problem: P;
  readonly answer: Answer;
  readonly onChange: (answer: Answer) => void;
}

const ascending = (terms: readonly number[]): readonly number[] =>
  [...new Set(terms)].toSorted((a, b) => a - b);

export function AppendButtons(props: ControlProps<AppendProblem | RepairProblem>): JSX.Element {
  const { problem, answer, onChange } = props;
  const { builder } = useMessages(englishPractice);
  const sent = problem.type === 'append' ? problem.entries : [];
  const terms = ascending([...problem.logs.flatMap(({ log }) => log), ...sent]);
  const set = (appended: readonly number[]): void =>
    onChange({ ...answer, appended: appended.slice(0, columnCount(problem)) });
  return (
    <Row wrap gap={6}>
      <span className="practice-label">{builder.append}</span>
      {terms.map((term) => (
        <Button
          key={term}
          className="practice-append"
          aria-label={builder.appendTerm(term)}
          onClick={() => set([...answer.appended, term])}
        >
          <svg width={26} height={26} aria-hidden>
            <EntryChip width={26} height={26} term={term} label={undefined} />
          </svg>
        </Button>
      ))}
      <Button
        aria-disabled={answer.appended.length === 0}
        onClick={() => set(answer.appended.slice(0, -1))}
      >
        {builder.undo}
      </Button>
    </Row>
  );
}

export function ReplyButtons(props: ControlProps<ReplyProblem>): JSX.Element {
  const { problem, answer, onChange } = props;
  const words = useMessages(englishPractice);
  const { term, messageTerm, anchor, member } = problem;
  const terms = ascending([anchor.term, term, term + 1, messageTerm, messageTerm + 1]);
  return (
    <Row wrap gap={24} lineGap={8}>
      <Stack gap={4} align="start">
        <span className="practice-label">{words.reply.decision}</span>
        <Segmented<boolean | ''>
          aria-label={words.reply.decision}
          value={answer.accepts ?? ''}
          options={[
            [true, words[problem.type].accept],
            [false, words.reply.reject],
          ]}
          onChange={(choice) => onChange({ ...answer, accepts: choice === true })}
        />
      </Stack>
      <Stack gap={4} align="start">
        <span className="practice-label">{words.reply.termAfter(member)}</span>
        <Segmented
          aria-label={words.reply.termAfter(member)}
          value={answer.term ?? -1}
          options={terms.map((each) => [each, each])}
          onChange={(choice) => onChange({ ...answer, term: choice })}
        />
      </Stack>
    </Row>
  );
}

export function PossibleButtons({ answer, onChange }: ControlProps<PossibleProblem>): JSX.Element {
  const { possible } = useMessages(englishPractice);
  const group = useId();
  return (
    <Stack gap={8} align="start">
      <Segmented<boolean | ''>
        aria-label={possible.verdict}
        value={answer.isPossible ?? ''}
        options={[
          [true, possible.yes],
          [false, possible.no],
        ]}
        onChange={(choice) =>
          onChange(choice ? { ...BLANK, isPossible: true } : { ...answer, isPossible: false })
        }
      />
      <fieldset className="practice-reasons">
        <legend className="practice-label">{possible.reason}</legend>
        {LOG_RULES.map((rule) => (
          <label key={rule}>
            <input
              type="radio"
              name={group}
              checked={answer.broken === rule}
              onChange={() => onChange({ ...answer, isPossible: false, broken: rule })}
            />
            {possible.shared.rules[rule]}
          </label>
        ))}
      </fieldset>
    </Stack>
  );
}
