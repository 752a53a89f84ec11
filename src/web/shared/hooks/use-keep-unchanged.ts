import { useState } from 'react';
import { keepUnchanged } from '#web/store/structural-share.ts';

/**
 * Returns a function that replaces the unchanged parts of derived plain data with those of its
 * previous result, so that memoized components skip them.
 */
export function useKeepUnchanged<T>(): (value: T) => T {
  const [keep] = useState(() => {
    let last: T | undefined;
    return (value: T): T => (last = keepUnchanged(last, value));
  });
  return keep;
}
