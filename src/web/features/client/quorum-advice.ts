/** Tells the user how to restore a lost quorum. */

import type { Headline } from '#protocol/frame.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';

/** Returns undefined while a quorum is possible. */
export function quorumAdvice(headline: Headline, messages: LocaleMessages): string | undefined {
  if (headline.type !== 'no-leader' || headline.quorumPossible) return undefined;
  const { noQuorum } = messages.client;
  const { rescue, remedy } = headline;
  if (rescue.length === 0 && remedy === undefined) return noQuorum.lost;
  return rescue.length > 0 ? noQuorum.restart(rescue) : noQuorum.repair;
}
