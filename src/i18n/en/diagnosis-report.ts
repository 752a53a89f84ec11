/** The labels of a diagnosis in the terminal and in Markdown. */

import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishReport = defineNamespace('diagnosis-report', ENGLISH_LABELS);
