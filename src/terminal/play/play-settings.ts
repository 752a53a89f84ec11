/** The flags of `play new` and `play start` that change server settings. */

import {
  collectSettings,
  SETTINGS,
  type FlatSettings,
  type Setting,
} from '#etcd/api/settings/values.ts';
import {
  flagBoolean,
  flagNumber,
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';

type PlaySetting = Setting & { readonly playFlag: string; readonly kind: FlagKind };

const KINDS = {
  bool: 'switch',
  uint: 'count',
  int: 'count',
  millis: 'time',
  duration: 'time',
} as const;

const playSettings = (command: 'new' | 'start'): readonly PlaySetting[] =>
  SETTINGS.flatMap((setting) =>
    'playFlag' in setting && (setting.onlyIn ?? command) === command
      ? [{ ...setting, playFlag: setting.playFlag, kind: KINDS[setting.type] }]
      : [],
  );

/**
 * Sorts flags in the order that earlier releases printed, which scenarios may expect. Flags that
 * `order` lacks come last.
 * @param order Space-separated flag names.
 */
export function inPrintedOrder<T>(
  flags: readonly T[],
  name: (flag: T) => string,
  order: string,
): readonly T[] {
  const names = [...order.split(' '), ...flags.map(name)];
  return flags.toSorted((a, b) => names.indexOf(name(a)) - names.indexOf(name(b)));
}

export const NEW_SETTINGS = playSettings('new');
export const START_SETTINGS = inPrintedOrder(
  playSettings('start'),
  ({ playFlag }) => playFlag,
  'snapshot-count catch-up-entries heartbeat election-timeout prevote quota-backend-bytes max-txn-ops',
);

export const readPlaySettings = (
  settings: readonly PlaySetting[],
  flags: PlayArgs['flags'],
): FlatSettings =>
  collectSettings(settings, ({ playFlag, kind }) =>
    kind === 'switch' ? flagBoolean(flags, playFlag) : flagNumber(flags, playFlag),
  );
