import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';

/** Returns a sentence for each way in which the simulated cluster looks different from a sketch. */
export function positionDifferences(
  { drawing, bootstrap, replay }: Extract<ReplayedResult, { readonly type: 'possible' }>,
  { position }: typeof englishReachability,
): readonly string[] {
  const members = replay.type === 'ok' ? (replay.steps.at(-1)?.after ?? []) : [];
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
    ...about(position.leads, ({ typed, shown }) => shown?.role === 'leader' && !typed.leads),
    ...about(position.lags, ({ typed, shown }) => (shown?.committed ?? 0) < typed.committed),
  ];
}
