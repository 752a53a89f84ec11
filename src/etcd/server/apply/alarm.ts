/** Applies alarm requests: get, activate and deactivate (server/etcdserver/apply.go). */

import {
  AlarmRequest_AlarmAction,
  AlarmType,
  type AlarmRequest,
  type AlarmResponse,
} from '#etcd/api/gen/rpc.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { alarmName, formatAlarm } from '#etcd/server/backend/maintenance.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { isReplaying } from '#etcd/server/backend/stored.ts';

/**
 * Applies an alarm request. The response has no header: 3.4 sends it that way, and 3.5 fills it in.
 * An unknown action is a no-op here, whereas etcd panics.
 */
export function applyAlarm(server: ServerState, r: AlarmRequest): AlarmResponse {
  const { alarms } = server.machine;
  const alarm = { memberId: r.memberID, type: r.alarm };
  const message = { memberID: r.memberID, alarm: r.alarm };
  const fields = { alarm: alarmName(r.alarm), from: formatId(r.memberID) };
  const isKnown = r.alarm === AlarmType.NOSPACE || r.alarm === AlarmType.CORRUPT;
  switch (r.action) {
    case AlarmRequest_AlarmAction.ACTIVATE: {
      const isFirst = !alarms.has(r.alarm);
      alarms.raise(alarm);
      if (isFirst && !isReplaying(server)) {
        if (versionRules(server.config).logsAlarms) server.out.log('alarm-raised', fields);
        if (!isKnown) server.out.log('alarm-unimplemented', { alarm: formatAlarm(server, alarm) });
      }
      return { header: undefined, alarms: [message] };
    }
    case AlarmRequest_AlarmAction.DEACTIVATE: {
      if (alarms.disarm(alarm) === undefined) return NO_ALARMS;
      if (!alarms.has(r.alarm) && !isReplaying(server)) {
        if (isKnown && versionRules(server.config).logsAlarms)
          server.out.log('alarm-disarmed', fields);
        else if (!isKnown)
          server.out.log('alarm-disarm-unimplemented', { alarm: formatAlarm(server, alarm) });
      }
      return { header: undefined, alarms: [message] };
    }
    case AlarmRequest_AlarmAction.GET:
      return {
        header: undefined,
        alarms: alarms
          .list(r.alarm)
          .map(({ memberId, type }) => ({ memberID: memberId, alarm: type })),
      };
    default:
      return NO_ALARMS;
  }
}

const NO_ALARMS: AlarmResponse = { header: undefined, alarms: [] };
