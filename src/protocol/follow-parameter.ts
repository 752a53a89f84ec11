/** Asks the service worker to follow the host's redirect. The page ignores names with a `_`. */
export const FOLLOW_PARAMETER = '_follow';
