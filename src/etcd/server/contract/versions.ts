/** Applies the rules of a member's etcd release, which src/etcd/api/releases defines. */

import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { GatewayRelease } from '#etcd/api/json/gateway.ts';
import { SERVER_RULES } from '#etcd/api/releases/rules.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { releaseOf, type EtcdVersion } from '#base/etcd-version.ts';
import { settingsOf, type ServerSettings } from '#etcd/server/contract/settings.ts';
import { hasCorrection, type Compatibility } from '#base/compatibility-level.ts';

/** Returns the rules for a member's etcd version. */
export const versionRules = ({ profile }: { readonly profile: EtcdVersion }): VersionRules =>
  SERVER_RULES[profile];

/** Reports whether a member's release predates a gRPC method, which its server never registers. */
export const lacksMethod = (config: { readonly profile: EtcdVersion }, path: string): boolean =>
  path === KVService.RangeStream.path && !versionRules(config).hasRangeStream;

const BY_STATE: ReadonlySet<string> = new Set(
  [ERRORS.NotCapable, ERRORS.NotSupportedForLearner, ERRORS.ClusterVersionUnavailable].map(
    ({ message }) => message,
  ),
);

/** Returns the status code that the member's version uses for an error. */
export const codeOf = (
  config: { readonly profile: EtcdVersion },
  { code, message }: Pick<ApiError, 'code' | 'message'>,
): Code =>
  code === Code.Unavailable && versionRules(config).refusesByPrecondition && BY_STATE.has(message)
    ? Code.FailedPrecondition
    : code;

export const servesV2 = (config: {
  readonly profile: EtcdVersion;
  readonly settings?: Partial<ServerSettings>;
}): boolean => releaseOf(config.profile).hasV2 && settingsOf(config).enableV2;

/** Returns the JSON gateway release that a member uses. */
export const gatewayOf = (config: {
  readonly profile: EtcdVersion;
  readonly settings?: Partial<ServerSettings>;
}): GatewayRelease =>
  settingsOf(config).newerGateway
    ? versionRules(config).newerGateway
    : versionRules(config).gateway;

/** Reports whether the gateway's errors differ from 3.4's, which always have a trailer. */
export const hasNewerGatewayErrors = (gateway: GatewayRelease, config: Compatibility): boolean =>
  gateway === '3.5' ? hasCorrection(config, 'gatewayErrors') : gateway !== '3.4';
