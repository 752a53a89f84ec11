export interface RunningBrowser {
  readonly close: () => Promise<void>;
  /** Reports whether the page's process has died. Missing if the launcher cannot tell. */
  readonly hasCrashed?: () => boolean;
}

/** The site's storage in a test of a full disk. */
export const QUOTA_MIB = 10;

export interface BrowserOptions {
  /** Limits the site's storage to {@link QUOTA_MIB}. */
  readonly hasQuota: boolean;
  readonly hasServiceWorker: boolean;
}

/** Launches a browser at a URL, whose host is 127.0.0.1 or `PLAIN_HOST`. */
export type OpenBrowser = (address: string, options: BrowserOptions) => Promise<RunningBrowser>;
