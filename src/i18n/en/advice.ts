/** The text of each finding of a diagnosis. */

import { ENGLISH_ADVICE } from '#analysis/findings/advice/en/catalog.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishAdvice = defineNamespace('advice', ENGLISH_ADVICE);
