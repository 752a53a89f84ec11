/** The text of the command's report, including the explanations that it shares with the page. */

import { englishCheckRaft } from '#i18n/en/check-raft.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishScoreboard } from '#i18n/en/scoreboard.ts';
import type { Language } from '#i18n/locales.ts';
import { loadMessages } from '#i18n/registry/translations.ts';

export type Labels = typeof englishCheckRaft & {
  readonly explanations: typeof englishExplanations;
  readonly scoreboard: typeof englishScoreboard;
};

export const loadLabels = async (language: Language): Promise<Labels> => ({
  ...(await loadMessages(englishCheckRaft, language)),
  explanations: await loadMessages(englishExplanations, language),
  scoreboard: await loadMessages(englishScoreboard, language),
});
