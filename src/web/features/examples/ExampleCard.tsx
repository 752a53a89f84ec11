/** An example in the gallery. The whole card opens it. */

import { useId, useState, type JSX } from 'react';
import type { ExampleId, ExampleSummary } from '#protocol/examples.ts';
import { issueNumberOf } from '#protocol/known-issues.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { CardPicture } from '#web/features/examples/CardPicture.tsx';
import { englishExamples } from '#i18n/en/examples.ts';
import { QrCode } from '#web/shared/components/QrCode.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';

interface ExampleCardProps {
  readonly id: ExampleId;
  readonly example: ExampleSummary;
}

export function ExampleCard({ id, example }: ExampleCardProps): JSX.Element {
  const messages = useMessages(englishExamples);
  const { lesson, share } = useMessages();
  const { lessonLink } = useActions();
  const { copy, copied, reset } = useCopy();
  const [, title] = useLocalizeLessonText()(example.title);
  const isOpening = useAppState((state) => state.lessonOpening === id);
  const [showsQr, setShowsQr] = useState(false);
  const heading = useId();
  const link = lessonLink(id, 0);
  const issue = issueNumberOf(id);
  return (
    <Card as="li" className="example" aria-labelledby={heading}>
      <CardPicture {...example} />
      <h3 id={heading}>
        <OpenLessonLink name={id}>
          <Sentence text={example.title} />
        </OpenLessonLink>
      </h3>
      <p className="example-summary">{isOpening ? lesson.opening : messages.summaries[id]}</p>
      <div className="example-footer">
        <span>{messages.seconds(example.seconds)}</span>
        {issue !== undefined && (
          <a
            href={`https://github.com/etcd-io/etcd/issues/${issue}`}
            target="_blank"
            rel="noreferrer"
          >
            {messages.issue(issue)}
          </a>
        )}
        <Button
          variant="text"
          aria-describedby={heading}
          aria-live="polite"
          onClick={() => copy(link)}
          onBlur={reset}
        >
          {copied === link ? share.copied : messages.copyLink}
        </Button>
        <Button variant="text" aria-describedby={heading} onClick={() => setShowsQr(true)}>
          {messages.qr}
        </Button>
      </div>
      {showsQr && (
        <QrCode text={link} label={messages.qrLabel(title)} onClose={() => setShowsQr(false)} />
      )}
    </Card>
  );
}
