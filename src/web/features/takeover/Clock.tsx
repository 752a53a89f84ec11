/** Wall-clock countdown for an answer. When it expires, the member decides automatically. */

import { useEffect, useState, type JSX } from 'react';
import { CLOCK_MILLIS } from '#web/store/takeover-game.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { useTakeoverMessages } from '#web/features/takeover/takeover-messages.ts';

const SECOND = 1000;

export function Clock(): JSX.Element {
  const messages = useTakeoverMessages();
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
    <span className="takeover-clock" role="timer">
      <progress max={CLOCK_MILLIS / SECOND} value={left} aria-hidden />
      {messages.left(left)}
    </span>
  );
}
