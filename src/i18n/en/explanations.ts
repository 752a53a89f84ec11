/** Build Raft's explanations. The checker derives its types from the English text. */

import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishExplanations = defineNamespace('explanations', ENGLISH_EXPLANATIONS);
