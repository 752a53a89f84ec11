import type { BranchView } from '#protocol/controller.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/** Returns a branch's end. The list of branches is not sent again as the current one grows. */
export const useBranchHead = ({ current, head }: BranchView): number =>
  useAppState(({ frame }) => (current && frame !== undefined ? frame.head : head));
