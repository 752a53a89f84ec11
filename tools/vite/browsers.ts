/** The oldest versions that can run the page. `public/old-browser.js` detects older ones. */
export const OLDEST_BROWSERS = { chrome: 120, firefox: 126, safari: 17 } as const;

/** Replaces `{chrome}`, `{firefox}` and `{safari}` with their oldest supported versions. */
export const withBrowserVersions = (text: string): string =>
  Object.entries(OLDEST_BROWSERS).reduce(
    (result, [name, version]) => result.replaceAll(`{${name}}`, String(version)),
    text,
  );
