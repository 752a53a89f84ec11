export interface RunningBrowser {
  readonly close: () => Promise<void>;
  /** Reports whether the page's process has died. Missing if the launcher cannot tell. */
  readonly hasCrashed?: () => Promise<boolean>;
}

/** Launches a browser at a URL. */
export type OpenBrowser = (address: string) => Promise<RunningBrowser>;
