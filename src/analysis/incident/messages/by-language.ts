import { englishIncident } from '#analysis/incident/messages/en.ts';
import { chineseIncident } from '#analysis/incident/messages/zh.ts';

/** The languages of `npm run incident -- --lang`. The page has its own registry in `web/i18n`. */
export const INCIDENT_MESSAGES: ReadonlyMap<string, typeof englishIncident> = new Map([
  ['en', englishIncident],
  ['zh', chineseIncident],
]);
