/** The two forms of an event's sentence. Neither has final punctuation. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import type { MarkCode } from '#i18n/sentence-code.ts';

export function longEventText(item: FeedItem, messages: LocaleMessages, code?: MarkCode): string {
  const { actor, text } = messages.fact(item, code);
  const name = clientName(actor, messages);
  return `${name}${messages.space(name, text)}${text}`;
}

export const shortEventText = (item: FeedItem, messages: LocaleMessages, code?: MarkCode): string =>
  messages.fact(item, code).short ?? longEventText(item, messages, code);
