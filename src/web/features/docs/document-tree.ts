/** The guide and the reference, as tools/vite/docs.ts provides them at build time. */

import type { Route } from '#web/store/navigation/route.ts';

/** Text, a link to a document, or an HTML element. */
export type DocumentNode =
  | string
  | { readonly to: Route; readonly children: readonly DocumentNode[] }
  | {
      readonly tag: string;
      readonly props?: Readonly<Record<string, string | number>>;
      readonly children?: readonly DocumentNode[];
    };

export interface DocumentSummary {
  /** The route's path, such as `guide/terminal`. */
  readonly path: string;
  readonly title: string;
  readonly description: readonly DocumentNode[];
}

export interface DocumentEntry extends DocumentSummary {
  readonly load: () => Promise<{ readonly content: readonly DocumentNode[] }>;
}

export interface DocumentGroup<Document = DocumentEntry> {
  readonly title: string;
  readonly documents: readonly Document[];
}
