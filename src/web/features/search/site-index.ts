/** The index that was built with the site. It loads when the palette first opens. */

import { index } from 'virtual:search';
import { openIndex, type FindTopics } from '#web/features/search/find-topics.ts';

export const siteIndex: Promise<FindTopics> = openIndex(index);
