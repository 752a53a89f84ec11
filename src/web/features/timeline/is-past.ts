import type { Frame } from '#protocol/frame.ts';

/** Returns true if a time before the branch's head is being viewed or replayed. */
export const isPast = (frame: Frame | undefined): frame is Frame =>
  frame !== undefined && (frame.looking || frame.now < frame.head);
