/** Launches a browser at a URL and returns a function that closes it. */
export type OpenBrowser = (address: string) => Promise<() => Promise<void>>;
