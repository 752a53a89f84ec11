import type { Catalogue } from '#web/i18n/en/messages.ts';
import { isVisitor } from '#web/i18n/visitor.ts';

/** Who acts, as a sentence names them. */
export const clientName = (name: string, words: Catalogue): string => (isVisitor(name) ? words.you : name);
