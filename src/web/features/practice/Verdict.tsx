/** Says whether an answer is correct and why, with the rule and the run behind each remark. */

import { useEffect, useRef, type JSX } from 'react';
import { englishPractice } from '#i18n/en/practice.ts';
import { englishRules } from '#i18n/en/rules.ts';
import type { Feedback } from '#web/features/practice/feedback.ts';
import { RemarkText } from '#web/features/practice/RemarkText.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { hrefOf } from '#web/shared/components/PageLink.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface VerdictProps {
  readonly feedback: Feedback;
  readonly onShow: (proof: string) => void;
}

/** The picture marks every mistake, so two explanations are enough. */
const REMARKS_MAX = 2;

export function Verdict({ feedback, onShow }: VerdictProps): JSX.Element {
  const words = useMessages(englishPractice);
  const { rules } = useMessages(englishRules);
  const { isRight, summary, remarks } = feedback;
  const ref = useRef<HTMLElement>(null);
  useEffect(() => ref.current?.focus(), []);
  return (
    <Stack as="section" ref={ref} tabIndex={-1} className="practice-verdict" data-right={isRight}>
      <h3>
        <span aria-hidden>{isRight ? '✓' : '✗'}</span> {isRight ? words.right : words.wrong}
      </h3>
      <b>{summary}</b>
      {remarks.slice(0, REMARKS_MAX).map(({ proof, ...remark }, at) => (
        <Stack key={at} gap={4}>
          <RemarkText remark={remark} />
          <Row wrap gap={12} lineGap={0}>
            {proof && <Button onClick={() => onShow(proof)}>{words.showMe}</Button>}
            {/* A new tab keeps the answer and its feedback on screen. */}
            <a
              href={hrefOf({ page: 'course', path: 'rules', section: remark.rule })}
              target="_blank"
            >
              {words.rule(rules[remark.rule].name)}
            </a>
          </Row>
        </Stack>
      ))}
    </Stack>
  );
}
