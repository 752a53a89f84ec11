/** The printed pages: the questions, then their answer key. */

import type { JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishPractice } from '#i18n/en/practice.ts';
import { LOG_RULES, type Problem, type ProblemId } from '#protocol/practice.ts';
import {
  linkTo,
  problemName,
  problemRoute,
  sheetProblems,
  sheetRoute,
  type SheetId,
} from '#web/features/practice/addresses.ts';
import { BLANK, solutionOf } from '#web/features/practice/answer.ts';
import { feedbackOn } from '#web/features/practice/feedback.ts';
import { ProblemPicture } from '#web/features/practice/ProblemPicture.tsx';
import { RemarkText } from '#web/features/practice/RemarkText.tsx';
import { statementOf } from '#web/features/practice/statement.ts';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** A fixed size in px, because nothing is measured again for printing. */
const PICTURE = { width: 340, pitch: 30 };

interface ItemProps {
  readonly number: number;
  readonly problem: Problem;
}

function Question({ number, problem }: ItemProps): JSX.Element {
  const words = useMessages(englishPractice);
  const { question, given, onPaper } = statementOf(problem, words);
  return (
    <article>
      <Stack gap={6}>
        <h3>{`${number}. ${question}`}</h3>
        <p>{given}</p>
        <b>{onPaper}</b>
        {'anchor' in problem && (
          <>
            <p>
              <span className="worksheet-choice">{words[problem.type].accept}</span>
              <span className="worksheet-choice">{words.reply.reject}</span>
            </p>
            <p className="worksheet-blank">{words.reply.termAfter(problem.member)}</p>
          </>
        )}
        {problem.type === 'possible' && (
          <>
            <p>
              <span className="worksheet-choice">{words.possible.yes}</span>
              <span className="worksheet-choice">{words.possible.no}</span>
            </p>
            {LOG_RULES.map((rule) => (
              <p key={rule} className="worksheet-choice worksheet-reason">
                {words.possible.shared.rules[rule]}
              </p>
            ))}
          </>
        )}
      </Stack>
      <ProblemPicture {...PICTURE} problem={problem} answer={BLANK} isBlank />
    </article>
  );
}

function Solution({ number, problem, id }: ItemProps & { readonly id: ProblemId }): JSX.Element {
  const words = useMessages(englishPractice);
  const answer = solutionOf(problem);
  const { summary, remarks } = feedbackOn(problem, answer, words);
  return (
    <article>
      <Stack gap={6} align="start">
        <h3>{`${number}. ${summary}`}</h3>
        {remarks.map((remark, at) => (
          <RemarkText key={at} remark={remark} />
        ))}
        <PageLink to={problemRoute(id)}>{problemName(id)}</PageLink>
      </Stack>
      <ProblemPicture {...PICTURE} {...{ problem, answer }} />
    </article>
  );
}

interface WorksheetProps {
  readonly id: SheetId;
  readonly problems: readonly Problem[];
}

export function Worksheet({ id, problems }: WorksheetProps): JSX.Element {
  const { worksheet, legend, paragraph } = useMessages(englishPractice);
  const ids = sheetProblems(id);
  return (
    <div className="worksheet">
      <section>
        <header>
          <h2>{worksheet.title}</h2>
          <span className="worksheet-blank">{worksheet.name}</span>
          <p>{paragraph([worksheet.assume, legend])}</p>
        </header>
        {problems.map((problem, at) => (
          <Question key={at} number={at + 1} problem={problem} />
        ))}
      </section>
      <section>
        <header>
          <h2>{worksheet.key(id.seed)}</h2>
          <p>{linkTo(sheetRoute(id))}</p>
        </header>
        {problems.map((problem, at) => (
          <Solution key={at} number={at + 1} problem={problem} id={elementAt(ids, at)} />
        ))}
      </section>
    </div>
  );
}
