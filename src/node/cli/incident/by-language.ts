import { englishIncident } from '#i18n/en/incident.ts';
import { chineseIncident } from '#i18n/zh-CN/incident.ts';

/** The languages of `npm run incident -- --lang`. The page has its own registry in `i18n`. */
export const INCIDENT_MESSAGES: ReadonlyMap<string, typeof englishIncident> = new Map([
  ['en', englishIncident],
  ['zh', chineseIncident],
]);
