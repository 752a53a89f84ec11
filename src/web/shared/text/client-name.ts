import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { isUser } from '#web/i18n/user.ts';

/** Returns a client's display name for use in a sentence. */
export const clientName = (name: string, messages: LocaleMessages): string =>
  isUser(name) ? messages.you : name;
