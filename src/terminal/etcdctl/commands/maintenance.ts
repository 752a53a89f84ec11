/** The etcdctl alarm and defrag commands. */

import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  AlarmType,
  DefragmentRequest,
  type AlarmResponse,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { formatDuration } from '#base/text/go-duration.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import { DATA_DIR, defragDirectory } from '#terminal/etcdctl/defrag-directory.ts';
import {
  field,
  outputFormat,
  printHeader,
  printMessage,
  printProtobufOrFail,
  idField,
} from '#terminal/etcdctl/output/display.ts';
import { CLUSTER_FLAG, targetEndpoints } from '#terminal/etcdctl/commands/endpoint.ts';
import {
  call,
  formatCallError,
  exit,
  Exit,
  fail,
  flagString,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const ALARM_NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(AlarmType).map(([name, value]) => [value, name]),
);

function printAlarms(ctx: ScriptContext, r: AlarmResponse): void {
  const end = clientRules(ctx.start.profile).alarmsEndWithSpace ? ' \n' : '\n';
  const format = outputFormat(ctx);
  if (format === 'json') printMessage(ctx, 'etcdserverpb.AlarmResponse', r);
  else if (format === 'simple')
    for (const a of r.alarms)
      ctx.stdout(
        `${a.memberID === 0n ? '' : `memberID:${a.memberID} `}alarm:${ALARM_NAMES.get(a.alarm) ?? a.alarm}${end}`,
      );
  else if (format === 'fields') {
    printHeader(ctx, r.header);
    for (const a of r.alarms) {
      idField(ctx, 'MemberID', a.memberID);
      field(ctx, 'AlarmType', ALARM_NAMES.get(a.alarm) ?? '');
      ctx.stdout('\n');
    }
  } else printProtobufOrFail(ctx, format, 'etcdserverpb.AlarmResponse', r);
}

function* alarmList(ctx: ScriptContext): Script {
  if (ctx.args.length > 0) fail(Exit.BadArgs, 'alarm list command accepts no arguments');
  yield* connect(ctx);
  printAlarms(
    ctx,
    yield* mustCall(
      MaintenanceService.Alarm,
      AlarmRequest.create({ action: AlarmRequest_AlarmAction.GET, alarm: AlarmType.NONE }),
    ),
  );
  return exit();
}

function* alarmDisarm(ctx: ScriptContext): Script {
  if (ctx.args.length > 0) fail(Exit.BadArgs, 'alarm disarm command accepts no arguments');
  yield* connect(ctx);
  const raised = yield* mustCall(MaintenanceService.Alarm, AlarmRequest.create());
  const lifted: AlarmResponse['alarms'][number][] = [];
  for (const alarm of raised.alarms) {
    const { alarms } = yield* mustCall(
      MaintenanceService.Alarm,
      AlarmRequest.create({
        action: AlarmRequest_AlarmAction.DEACTIVATE,
        memberID: alarm.memberID,
        alarm: alarm.alarm,
      }),
    );
    lifted.push(...alarms);
  }
  // The client merges the responses and drops their headers.
  printAlarms(ctx, { header: undefined, alarms: lifted });
  return exit();
}

function* defrag(ctx: ScriptContext): Script {
  if (flagString(ctx, 'data-dir') !== '') return yield* defragDirectory(ctx);
  yield* connect(ctx);
  let failures = 0;
  for (const endpoint of yield* targetEndpoints(ctx)) {
    yield* reauthenticate(ctx, endpoint);
    const result = yield* call(MaintenanceService.Defragment, DefragmentRequest.create(), endpoint);
    const took = clientRules(ctx.start.profile).printsDefragTime
      ? `. took ${formatDuration(result.tookMicros * 1000)}`
      : '';
    if (result.ok) ctx.stdout(`Finished defragmenting etcd member[${endpoint}]${took}\n`);
    else {
      failures++;
      ctx.stderr(
        `Failed to defragment etcd member[${endpoint}]${took === '' ? '' : `${took}.`} (${formatCallError(result.error)})\n`,
      );
    }
  }
  return exit(failures > 0 ? Exit.Error : Exit.Success);
}

export const alarmCommand: Command = {
  name: 'alarm',
  use: '<subcommand>',
  short: 'Lists and clears alarms',
  flags: [],
  children: [
    { name: 'disarm', use: '', short: 'Clears all alarms', flags: [], run: alarmDisarm },
    { name: 'list', use: '', short: 'Lists the alarms', flags: [], run: alarmList },
  ],
};

/** @param newest Whether the release is 3.6, where offline operations moved to etcdutl. */
export const defragCommand = (profile: string): Command => ({
  name: 'defrag',
  use: '',
  short: 'Reclaims unused space in the database file',
  flags: clientRules(profile).hasOfflineDefrag ? [CLUSTER_FLAG, DATA_DIR] : [CLUSTER_FLAG],
  run: defrag,
});
