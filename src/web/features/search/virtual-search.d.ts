declare module 'virtual:search' {
  import type { SearchIndex } from '#web/features/search/search-index.ts';

  export const index: SearchIndex;
}
