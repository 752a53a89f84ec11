/** The `--lang` option, which accepts every language of the page. */

import { LOCALES, type Language } from '#i18n/locales.ts';
import { DEFAULT_LOCALE, supportedLanguages } from '#i18n/registry/language.ts';
import { UsageError } from '#node/cli/subcommand.ts';

export const LANGUAGE_OPTION = { type: 'string', default: DEFAULT_LOCALE.id } as const;

/** Such as "en or zh". */
export const LANGUAGE_CHOICES = supportedLanguages()
  .join(', ')
  .replace(/, (?=[^,]+$)/, ' or ');

/** Parses a language's ID or tag. */
export function readLanguage(value: string): Language {
  const locale = LOCALES.find(({ id, tag }) => value === id || value === tag);
  if (locale === undefined)
    throw new UsageError(`--lang must be ${LANGUAGE_CHOICES}, not "${value}"`);
  return locale.id;
}
