import type { Frame } from '#protocol/frame.ts';

/** Returns true at the end of a shared run. It is a replay, but there is no later time to show. */
export const isAtRecordedEnd = (frame: Frame | undefined): boolean =>
  frame !== undefined && frame.isRewound && frame.now >= frame.head;

/** Returns true if a time before the branch's head is being viewed or replayed. */
export const isPast = (frame: Frame | undefined): frame is Frame =>
  frame !== undefined && frame.now < frame.head;
