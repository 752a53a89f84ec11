/**
 * Throttles log updates under load, where the log grows too fast to read and rendering every frame
 * would slow the page.
 */

import { useEffect, useRef, useState } from 'react';
import type { MemberView } from '#protocol/frame.ts';

/** Largest jump in entries that a user can still follow. */
const FOLLOWED = 6;
/** Wall-clock milliseconds between renders while throttled. */
const PAUSE = 200;

const newest = (members: readonly MemberView[]): number =>
  Math.max(0, ...members.map((member) => member.lastIndex));

/**
 * Returns the members to render: immediately if the log grows slowly, and otherwise a few times per
 * second. The final state is always shown.
 */
export function useThrottledMembers(members: readonly MemberView[]): readonly MemberView[] {
  const [shown, setShown] = useState(members);
  const latest = useRef(members);
  const fast = newest(members) - newest(shown) > FOLLOWED;
  if (members !== shown && !fast) setShown(members);
  useEffect(() => {
    latest.current = members;
  }, [members]);
  useEffect(() => {
    if (!fast) return undefined;
    const timer = window.setTimeout(() => {
      setShown(latest.current);
    }, PAUSE);
    return () => {
      window.clearTimeout(timer);
    };
    // Restart the timer after each render. New entries can keep `fast` true, so a timer that
    // depended only on `fast` would fire just once.
  }, [fast, shown]);
  return fast ? shown : members;
}
