/**
 * Vite bundles such an import for a worker and exports its URL. Declared here because Vite's own
 * types require the DOM types.
 */
declare module '*?worker&url' {
  const url: string;
  // oxlint-disable-next-line no-restricted-exports -- as Vite exports it
  export default url;
}
