/** Turns a reachable sketch into a position that a lecturer can present. */

import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';

export type Reachable = Extract<ReplayedResult, { readonly type: 'possible' }>;

const finalMembers = (replay: Reachable['replay']) =>
  replay.type === 'ok' ? (replay.steps.at(-1)?.after ?? []) : [];

/** Returns a scenario that ends in the sketch, with a healed network and no unmarked leaders. */
export function positionScenario({ drawing, lines, replay }: Reachable): string {
  const stepDowns = finalMembers(replay).flatMap(({ role }, at) =>
    role === 'leader' && drawing[at]?.leads === undefined
      ? `play timeout etcd-${at + 1} --step-down`
      : [],
  );
  return [...lines.filter((line) => line !== 'play heal'), ...stepDowns, 'play heal'].join('\n');
}

/** Returns a sentence for each way in which the simulated cluster looks different from a sketch. */
export function positionDifferences(
  { drawing, bootstrap, replay }: Reachable,
  { position }: typeof englishReachability,
): readonly string[] {
  const members = finalMembers(replay);
  const rows = drawing.map((typed, at) => ({ typed, shown: members[at], name: `etcd-${at + 1}` }));
  const about = (
    sentence: (names: readonly string[]) => string,
    differs: (row: (typeof rows)[number]) => boolean,
  ): readonly string[] => {
    const names = rows.filter(differs).map(({ name }) => name);
    return names.length === 0 ? [] : [sentence(names)];
  };
  return [
    ...(bootstrap.entries > 0 ? [position.shifted(bootstrap.entries, bootstrap.terms)] : []),
    ...about(position.filled, ({ typed }) => typed.log === undefined),
    ...about(position.lags, ({ typed, shown }) => (shown?.committed ?? 0) < typed.committed),
  ];
}
