/** One problem, from the question to the verdict. */

import { useLayoutEffect, useRef, useState, type JSX } from 'react';
import { englishPractice } from '#i18n/en/practice.ts';
import type { ProvenProblem } from '#protocol/practice.ts';
import { BLANK, isComplete, solutionOf } from '#web/features/practice/answer.ts';
import {
  AppendButtons,
  PossibleButtons,
  ReplyButtons,
} from '#web/features/practice/AnswerControls.tsx';
import { feedbackOn } from '#web/features/practice/feedback.ts';
import { ProblemPicture } from '#web/features/practice/ProblemPicture.tsx';
import { Proof } from '#web/features/practice/Proof.tsx';
import { statementOf } from '#web/features/practice/statement.ts';
import { Verdict } from '#web/features/practice/Verdict.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { isReaderAway } from '#web/shared/hooks/host-page.ts';

interface ExerciseProps extends ProvenProblem {
  readonly link: string;
  /** Reports a change of level. */
  readonly note: string | undefined;
  readonly onAnswer: (isRight: boolean) => void;
  readonly onNext: () => void;
}

/** The height that all rows share, which fits a laptop's screen, and that of one row, in px. */
const ROWS_HEIGHT = 340;
const PITCH_MAX = 56;

export function Exercise(props: ExerciseProps): JSX.Element {
  const { problem, proofs, link, note, onAnswer, onNext } = props;
  const words = useMessages(englishPractice);
  const [answer, onChange] = useState(BLANK);
  const [isChecked, setChecked] = useState(false);
  const [proof, setProof] = useState<string>();
  const [box, { width }] = useSize<HTMLDivElement>();
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    // The button that asked for this problem has gone with the previous one.
    if (!isReaderAway() && document.activeElement?.contains(heading.current))
      heading.current?.focus({ preventScroll: true });
  }, []);
  const { question, given, how } = statementOf(problem, words);
  const feedback = feedbackOn(problem, answer, words);
  const check = (): void => {
    setChecked(true);
    onAnswer(feedback.isRight);
  };
  const marks =
    problem.type === 'possible'
      ? problem.flaw && words.possible.marked
      : !feedback.isRight && !('anchor' in problem) && words.marked;
  const lines = problem.logs.length + ('logAfter' in problem ? 2 : 0);
  return (
    <Card as="section" padding="normal" className="practice-exercise">
      <Stack as="header">
        <h2 ref={heading} tabIndex={-1}>
          {question}
        </h2>
        <p>{given}</p>
        {!isChecked && <b>{how}</b>}
      </Stack>
      <Stack ref={box} gap={12} className="practice-work">
        {width > 0 && (
          <ProblemPicture
            {...{ problem, width }}
            {...(isChecked
              ? { answer: solutionOf(problem), attempt: answer }
              : { answer, onChange })}
            pitch={Math.min(PITCH_MAX, ROWS_HEIGHT / lines)}
          />
        )}
        {!isChecked && 'logAfter' in problem && (
          <AppendButtons {...{ problem, answer, onChange }} />
        )}
        <p className="practice-label">{(isChecked && marks) || words.legend}</p>
      </Stack>
      <Stack gap={12}>
        {!isChecked && 'anchor' in problem && <ReplyButtons {...{ problem, answer, onChange }} />}
        {!isChecked && problem.type === 'possible' && (
          <PossibleButtons {...{ problem, answer, onChange }} />
        )}
        {isChecked && <Verdict feedback={feedback} onShow={setProof} />}
        {isChecked && note && <b role="status">{note}</b>}
        <Row wrap>
          {!isChecked && (
            <Button variant="primary" disabled={!isComplete(problem, answer)} onClick={check}>
              {words.check}
            </Button>
          )}
          <Button variant={isChecked ? 'primary' : 'outline'} onClick={onNext}>
            {isChecked ? words.next : words.skip}
          </Button>
          <CopyButton label={words.copyLink} text={link} />
        </Row>
      </Stack>
      {proof && (
        <Proof {...{ problem, proofs }} first={proof} onClose={() => setProof(undefined)} />
      )}
    </Card>
  );
}
