/** Registry of the page's languages. See "Add a language" in docs/internals/extending.md. */

/** `T` is the type of a translation. Naming it here would make all catalogs a dependency. */
export interface LocaleDefinition<T = unknown> {
  /** Stored in the user's preferences, so it must never change. */
  readonly id: string;
  /** BCP 47 tag, used in `lang` attributes and for inline translations in lesson files. */
  readonly tag: string;
  /** The language's own name for itself, shown on the language button. */
  readonly name: string;
  /** Absent for English, which is bundled with the components that show it. */
  readonly load?: () => Promise<{ readonly translation: T }>;
}

/** The first locale is the default. The language button cycles through them in this order. */
export const LOCALES = [
  { id: 'en', tag: 'en', name: 'English' },
  { id: 'zh', tag: 'zh-CN', name: '中文', load: () => import('#i18n/zh-CN/translation.ts') },
] as const satisfies readonly LocaleDefinition[];

export type Language = (typeof LOCALES)[number]['id'];

/** The languages' own names, as in `English / 中文`. */
export const LANGUAGE_NAMES: string = LOCALES.map(({ name }) => name).join(' / ');
