/** Applies defaults to a member's settings, which src/etcd/api/settings/table.ts defines. */

import { EXTRA_DEFAULTS, type ExtraSettings } from '#etcd/api/settings/values.ts';

export type ServerSettings = Partial<ExtraSettings> &
  typeof EXTRA_DEFAULTS & {
    /**
     * Whether the build uses etcd 3.6's HTTP libraries (JSON gateway, metrics page), as Debian's
     * 3.5 packages do. Not an etcd flag.
     */
    readonly newerGateway: boolean;
  };

const DEFAULT_SETTINGS: ServerSettings = { newerGateway: false, ...EXTRA_DEFAULTS };

/** Cached because settings are read on every step. */
const RESOLVED_SETTINGS = new WeakMap<Partial<ServerSettings>, ServerSettings>();

/** Returns the effective settings, with defaults applied. */
export function settingsOf({
  settings,
}: {
  readonly settings?: Partial<ServerSettings>;
}): ServerSettings {
  if (settings === undefined) return DEFAULT_SETTINGS;
  let known = RESOLVED_SETTINGS.get(settings);
  if (known === undefined)
    RESOLVED_SETTINGS.set(settings, (known = { ...DEFAULT_SETTINGS, ...settings }));
  return known;
}

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;

/** Returns the effective quota in bytes, or Infinity if disabled. */
export function quotaOf({ quotaBackendBytes }: { readonly quotaBackendBytes: number }): number {
  if (quotaBackendBytes < 0) return Infinity;
  return quotaBackendBytes === 0 ? DEFAULT_QUOTA_BYTES : quotaBackendBytes;
}

/** Returns the URLs that serve only metrics and health endpoints. */
export const metricsUrlsOf = ({
  settings,
}: {
  readonly settings?: Partial<ServerSettings>;
}): readonly string[] => settings?.metricsUrls?.split(',') ?? [];
