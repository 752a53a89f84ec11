import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { isUser } from '#web/i18n/user.ts';

/** Who acts, as a sentence names them. */
export const clientName = (name: string, words: LocaleMessages): string =>
  isUser(name) ? words.you : name;
