/** Panel next to the cluster view for the member that the user has taken over. */

import { useRef, type JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { MoreBelow } from '#web/shared/course/MoreBelow.tsx';
import { useBelowFold } from '#web/shared/course/use-below-fold.ts';
import { Game } from '#web/features/takeover/Game.tsx';
import { Turn } from '#web/features/takeover/Turn.tsx';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/takeover/takeover.css';

export function TakeoverPanel(): JSX.Element | undefined {
  const messages = useMessages(englishTakeover);
  const { handBack } = useActions();
  const takeover = useAppState((state) => state.takeover);
  const body = useRef<HTMLDivElement>(null);
  const below = useBelowFold(body);
  if (takeover === undefined) return undefined;
  return (
    <Card as="section" className="lesson takeover sheet" aria-label={messages.region}>
      <header>
        <h2>{messages.title(takeover.member)}</h2>
        <Button variant="text" onClick={handBack}>
          {messages.handBack}
        </Button>
      </header>
      <div className="lesson-body" ref={body}>
        <Turn takeover={takeover} />
        <Game />
      </div>
      {/* For the game's settings alone, the button is not worth covering a choice. */}
      <MoreBelow below={{ ...below, hasAnything: below.hasEssentials }} hasButton />
    </Card>
  );
}
