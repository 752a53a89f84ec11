/** Lists known etcd issues and surprises, each as a short run to open or share. */

import { useState, type JSX } from 'react';
import type { LessonSummary } from '#protocol/lesson.ts';
import { KNOWN_ISSUE_IDS } from '#protocol/known-issues.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useLessonSummaries } from '#web/features/course/use-lesson-summaries.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/course/lesson.css';
import '#web/shared/styles/share.css';

function KnownIssueItem({
  head,
  onSaid,
}: {
  readonly head: LessonSummary;
  readonly onSaid: (text: string) => void;
}): JSX.Element {
  const messages = useMessages();
  const { copy, lessonLink, openLesson } = useActions();
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  const number = head.name.replace('issue-', '');
  const copyLink = async (): Promise<void> => {
    if (await copy(lessonLink(head.name, 0))) onSaid(messages.share.copied);
  };
  return (
    <li className="scenario">
      <h3>
        <Sentence text={head.title} />
      </h3>
      <div className="share-row">
        <button
          type="button"
          className="button button-strong"
          disabled={opening}
          onClick={() => openLesson(head.name, 0)}
        >
          {messages.scenarios.open}
        </button>
        <button type="button" className="button" onClick={() => void copyLink()}>
          {messages.scenarios.copyLink}
        </button>
        <a
          href={`https://github.com/etcd-io/etcd/issues/${number}`}
          target="_blank"
          rel="noreferrer"
        >
          {messages.lesson.defects.issue(number)}
        </a>
      </div>
    </li>
  );
}

export function KnownIssuesDialog(): JSX.Element {
  const messages = useMessages().lesson;
  const heads = useLessonSummaries(KNOWN_ISSUE_IDS);
  const [said, setSaid] = useState('');
  return (
    <Dialog title={messages.defects.title} isTall>
      <p>{messages.defects.about}</p>
      <p className="share-said" role="status">
        {heads === undefined ? messages.listing : said}
      </p>
      <ul className="scenarios">
        {heads?.map((head) => (
          <KnownIssueItem key={head.name} head={head} onSaid={setSaid} />
        ))}
      </ul>
    </Dialog>
  );
}
