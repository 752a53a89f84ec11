import type { Notice } from '#protocol/controller.ts';

/** Returns whether a notice is about a failed check, and has a report that the user can copy. */
export const isBugReport = (
  notice: Notice,
): notice is Extract<Notice, { readonly report: string }> =>
  notice.type === 'engine-failed' || notice.type === 'replay-differs';
