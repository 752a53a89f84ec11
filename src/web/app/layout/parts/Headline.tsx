/** The status sentence: the leader, its term, and anything that is wrong. */

import type { JSX } from 'react';
import { toPlainText, type RichText } from '#base/text/text-span.ts';
import { summarizeCluster, type ClusterSummary } from '#i18n/cluster-summary.ts';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useShrinkToFit } from '#web/shared/hooks/use-shrink-to-fit.ts';
import { useKeepUnchanged } from '#web/shared/hooks/use-keep-unchanged.ts';
import { useGlossary } from '#web/shared/glossary/use-glossary.ts';

const FITTING_STEPS = ['headline-long'];

export function Headline(): JSX.Element {
  const messages = useMessages();
  const keep = useKeepUnchanged<ClusterSummary | undefined>();
  const situation = useAppState(({ frame }) => keep(frame && summarizeCluster(frame)));
  if (situation === undefined) return <p className="headline">{messages.loading}</p>;
  return (
    <Sentence phrase={messages.headline(situation)} violated={situation.broken !== undefined} />
  );
}

function Sentence({
  phrase,
  violated,
}: {
  readonly phrase: RichText;
  readonly violated: boolean;
}): JSX.Element {
  const { markTerms } = useGlossary();
  const text = toPlainText(phrase);
  const ref = useShrinkToFit(text, FITTING_STEPS);
  return (
    <p
      ref={ref}
      className={violated ? 'headline headline-violated' : 'headline'}
      role="status"
      aria-live="off"
      aria-label={text}
    >
      <RichTextView spans={markTerms(phrase)} />
    </p>
  );
}
