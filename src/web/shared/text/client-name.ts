import type { LocaleMessages } from '#i18n/en/page.ts';
import { isUser } from '#i18n/user.ts';

/** Returns a client's display name for use in a sentence. */
export const clientName = (name: string, messages: LocaleMessages): string =>
  isUser(name) ? messages.you : name;
