declare module 'virtual:docs' {
  import type { DocumentGroup } from '#web/features/docs/document-tree.ts';

  export const groups: readonly DocumentGroup[];
}
