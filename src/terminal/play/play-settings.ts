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

export const NEW_SETTINGS = playSettings('new');
export const START_SETTINGS = playSettings('start');

export const readPlaySettings = (
  settings: readonly PlaySetting[],
  flags: PlayArgs['flags'],
): FlatSettings =>
  collectSettings(settings, ({ playFlag, kind }) =>
    kind === 'switch' ? flagBoolean(flags, playFlag) : flagNumber(flags, playFlag),
  );
