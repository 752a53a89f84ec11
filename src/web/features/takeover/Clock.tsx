/** Wall-clock countdown for an answer. When it expires, the member decides automatically. */

import { useEffect, useState, type JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import { CLOCK_MILLIS } from '#web/store/takeover-game.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

const SECOND = 1000;

export function Clock(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { decide } = useActions();
  const [left, setLeft] = useState(CLOCK_MILLIS / SECOND);
  useEffect(() => {
    const timer = setTimeout(() => {
      if (left <= 1) decide(undefined);
      else setLeft(left - 1);
    }, SECOND);
    return () => clearTimeout(timer);
  }, [left, decide]);
  return (
    <Row as="span" className="takeover-clock" role="timer">
      <progress max={CLOCK_MILLIS / SECOND} value={left} aria-hidden />
      {messages.left(left)}
    </Row>
  );
}
