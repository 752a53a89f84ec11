export interface RunningBrowser {
  readonly close: () => Promise<void>;
  /** Reports whether the page's process has died. Missing if the launcher cannot tell. */
  readonly hasCrashed?: () => boolean;
}

/** The site's storage in a test of a full disk. */
export const QUOTA_MIB = 10;

/**
 * Launches a browser at a URL, whose host is 127.0.0.1 or `PLAIN_HOST`.
 * @param options `hasQuota` limits the site's storage to {@link QUOTA_MIB}
 */
export type OpenBrowser = (
  address: string,
  options?: { readonly hasQuota: boolean },
) => Promise<RunningBrowser>;
