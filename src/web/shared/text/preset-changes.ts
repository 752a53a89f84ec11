import type { LocaleMessages } from '#i18n/en/page.ts';
import type { PresetChanges } from '#protocol/frame.ts';

/** Settings that are better known by these names than by their flags. */
const NAMES: Readonly<Record<string, string>> = {
  prevote: 'PreVote',
  'check-quorum': 'CheckQuorum',
};

/** Lists the settings that differ from the preset, such as "PreVote off, storage=async". */
export function presetChangesText(
  { settings }: PresetChanges,
  { navigation: { preset } }: LocaleMessages,
): string {
  return settings
    .map(({ flag, value }) => {
      const name = NAMES[flag] ?? flag;
      if (value === 'true') return preset.on(name);
      return value === 'false' ? preset.off(name) : `${name}=${value}`;
    })
    .join(', ');
}
