/**
 * Maintenance.Downgrade (server/etcdserver/v3_server.go). Since 3.6, it lowers the cluster version
 * by one release, after which members can be replaced. 3.5 runs the same validation, but the
 * simulator rejects a valid request as unsupported. 3.4 does not have this method.
 */

import { DowngradeRequest, DowngradeRequest_DowngradeAction } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { Code, ERRORS, unimplemented, type ApiError } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { respondUnary, fail } from '#etcd/server/responses/respond.ts';
import { shortVersion } from '#etcd/server/cluster/version-monitor.ts';
import { proposeCall } from '#etcd/server/proposals/propose.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/** Parses `major.minor` or `major.minor.patch`. */
function parseVersion(
  text: string,
): { readonly major: number; readonly minor: number } | undefined {
  const match = /^(\d+)\.(\d+)(?:\.(\d+))?$/.exec(text);
  return match === null ? undefined : { major: Number(match[1]), minor: Number(match[2]) };
}

export function downgrade(server: ServerState, call: OpenCall, body: Bytes): void {
  const { hasDowngradeMethod, downgrades } = versionRules(server.config);
  if (!hasDowngradeMethod) return fail(server, call.id, unimplemented(call.method), call.event);
  const { action, version } = DowngradeRequest.decode(body);
  const { cluster } = server.machine;
  if (action === DowngradeRequest_DowngradeAction.CANCEL) {
    if (!downgrades) return fail(server, call.id, ERRORS.NoInflightDowngrade, call.event);
    // If no downgrade is in progress, 3.6 only logs that and reports success.
    if (cluster.downgradeTo === undefined) return respondToDowngrade(server, call.id, call.event);
    return proposeCall(
      server,
      call.id,
      { downgradeInfoSet: { enabled: false, ver: '' } },
      call.event,
    );
  }
  const isEnable = action === DowngradeRequest_DowngradeAction.ENABLE;
  if (action !== DowngradeRequest_DowngradeAction.VALIDATE && !isEnable)
    return fail(
      server,
      call.id,
      { code: Code.Unknown, message: 'etcdserver: unknown method' },
      call.event,
    );
  const refusal = validateDowngrade(server, version);
  if (refusal !== undefined) return fail(server, call.id, refusal, call.event);
  if (isEnable && !downgrades) {
    const message = 'a downgrade is not supported here: no older version can be run';
    return fail(server, call.id, { code: Code.Unimplemented, message }, call.event);
  }
  if (isEnable) {
    const { major, minor } = parseVersion(version) ?? { major: 0, minor: 0 };
    return proposeCall(
      server,
      call.id,
      { downgradeInfoSet: { enabled: true, ver: `${major}.${minor}.0` } },
      call.event,
    );
  }
  respondToDowngrade(server, call.id, call.event);
}

/** Validates a downgrade in the same order as etcd, target version first. */
function validateDowngrade(server: ServerState, version: string): ApiError | undefined {
  const { cluster } = server.machine;
  const target = parseVersion(version);
  if (target === undefined) return ERRORS.WrongDowngradeVersionFormat;
  const current = cluster.version === undefined ? undefined : parseVersion(cluster.version);
  if (current === undefined) return ERRORS.ClusterVersionUnavailable;
  if (target.major !== current.major || target.minor !== current.minor - 1)
    return ERRORS.InvalidDowngradeTargetVersion;
  return cluster.downgradeTo === undefined ? undefined : ERRORS.DowngradeInProcess;
}

/** Responds with success and the current cluster version, which only changes later. */
export function respondToDowngrade(server: ServerState, id: CallId, cause: EventId): void {
  const version = server.machine.cluster.version ?? '';
  const reported = versionRules(server.config).shortensDowngradeVersion
    ? shortVersion(version)
    : version;
  respondUnary(
    server,
    id,
    MaintenanceService.Downgrade,
    { header: undefined, version: reported },
    cause,
  );
}
