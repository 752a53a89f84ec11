import { createContext } from 'react';
import type { FindTopics } from '#web/features/search/find-topics.ts';

/**
 * Loads the search index. The entry point provides this, because every edit of a lesson renames the
 * index, then the file that imports it, and then all files that import that one.
 */
export const LoadTopics = createContext<(() => Promise<FindTopics>) | undefined>(undefined);
