/** Registry of the page's languages. See "Add a language" in docs/internals/extending.md. */

import type { Translation } from '#web/i18n/registry/namespaces.ts';

interface LocaleDefinition {
  /** Stored in the user's preferences, so it must never change. */
  readonly id: string;
  /** BCP 47 tag, used in `lang` attributes and for inline translations in lesson files. */
  readonly tag: string;
  /** The language's own name for itself, shown on the language button. */
  readonly name: string;
  /** Absent for English, which is bundled with the components that show it. */
  readonly load?: () => Promise<{ readonly translation: Translation }>;
}

/** The first locale is the default. The language button cycles through them in this order. */
export const LOCALES = [
  { id: 'en', tag: 'en', name: 'English' },
  { id: 'zh', tag: 'zh-CN', name: '中文', load: () => import('#web/i18n/zh-CN/translation.ts') },
] as const satisfies readonly LocaleDefinition[];

export type Language = (typeof LOCALES)[number]['id'];
export type Locale = LocaleDefinition & { readonly id: Language };
