/** The printable rule card, at `?page=course/rules`. */

import { useEffect, useRef, type JSX } from 'react';
import { englishRules } from '#i18n/en/rules.ts';
import { isRaftRule } from '#protocol/raft-rules.ts';
import { GrowingCard } from '#web/features/course/rules/GrowingCard.tsx';
import { learnedRules } from '#web/features/course/rules/taught-rules.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { openSection } from '#web/shared/hooks/host-page.ts';

export function RulesPage(): JSX.Element {
  const messages = useMessages(englishRules);
  const lessons = useAppState(({ course }) => course.lessons);
  const linked = useAppState(({ route: { section } }) =>
    isRaftRule(section) ? section : undefined,
  );
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Wait for the navigation, which scrolls to the top.
    const frame = requestAnimationFrame(() => {
      const line = page.current?.querySelector<HTMLElement>(`[data-rule="${linked}"] summary`);
      if (line) openSection(line, 'center');
    });
    return () => cancelAnimationFrame(frame);
  }, [linked]);
  return (
    <div ref={page} className="rules-page">
      <PageHeading title={messages.title} summary={messages.about} />
      <Card>
        <h2 className="visually-hidden">{messages.heading}</h2>
        <GrowingCard key={linked} learned={learnedRules(lessons)} linked={linked}>
          <Button onClick={() => window.print()}>{messages.print}</Button>
        </GrowingCard>
      </Card>
    </div>
  );
}
