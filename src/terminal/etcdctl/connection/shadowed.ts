/**
 * etcdctl exits with a fatal log line if both a flag and its environment variable are set
 * (pkg/flags/flag.go).
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { variableOf } from '#terminal/etcdctl/flags.ts';
import { formatZapTimestamp } from '#terminal/etcdctl/connection/client-log.ts';
import { Exit, stop, type ScriptContext } from '#terminal/etcdctl/script.ts';
import { formatEnvConflict } from '#terminal/etcd-flags/failure.ts';
import { formatDate } from '#terminal/text/dates.ts';

/** Exits the command if both a flag and its variable are set. */
export function rejectShadowedEnv({ start, changed, phase, args, flags }: ScriptContext): void {
  const variable = changed.map(variableOf).find((name) => Object.hasOwn(start.env, name));
  if (variable === undefined) return;
  if (!clientRules(start.profile).logsConflictsAsJson) {
    const time = formatDate(start.epochMillis + start.now / 1000, 0, '%F %T');
    const micros = String(start.now % MICROS_PER_SECOND).padStart(6, '0');
    stop(Exit.Error, `${time}.${micros} C | pkg/flags: ${formatEnvConflict(variable)}\n`);
  }
  const isOnce = phase === 'lease keep-alive' && flags['once'] === true;
  const isInteractive = phase === 'watch' && flags['interactive'] === true && args.length === 0;
  const line = {
    level: 'fatal',
    ts: formatZapTimestamp(start, start.now),
    caller: 'flags/flag.go:85',
    msg: `${formatEnvConflict()})`,
    'environment-variable': variable,
    stacktrace: stackOf(isOnce ? 'lease keep-alive --once' : isInteractive ? 'watch -i' : phase),
  };
  stop(Exit.Error, `${JSON.stringify(line)}\n`);
}

/**
 * The function and source line where each etcdctl 3.5.16 command connects, as shown in the stack
 * trace of a fatal log line.
 */
const CALL_SITES: Readonly<Record<string, string>> = {
  get: 'getCommandFunc get_command.go:64',
  put: 'putCommandFunc put_command.go:72',
  del: 'delCommandFunc del_command.go:52',
  txn: 'txnCommandFunc txn_command.go:53',
  compaction: 'compactionCommandFunc compaction_command.go:55',
  'alarm list': 'alarmListCommandFunc alarm_command.go:76',
  'alarm disarm': 'alarmDisarmCommandFunc alarm_command.go:53',
  defrag: 'defragCommandFunc defrag_command.go:53',
  'endpoint status': 'epStatusCommandFunc ep_command.go:187',
  'endpoint hashkv': 'epHashKVCommandFunc ep_command.go:216',
  watch: 'watchCommandFunc watch_command.go:81',
  'watch -i': 'watchInteractiveFunc watch_command.go:95, watchCommandFunc watch_command.go:72',
  'lease grant': 'leaseGrantCommandFunc lease_command.go:68',
  'lease revoke': 'leaseRevokeCommandFunc lease_command.go:96',
  'lease timetolive': 'leaseTimeToLiveCommandFunc lease_command.go:128',
  'lease list': 'leaseListCommandFunc lease_command.go:147',
  'lease keep-alive': 'leaseKeepAliveCommandFunc lease_command.go:189',
  'lease keep-alive --once': 'leaseKeepAliveCommandFunc lease_command.go:181',
  'member add': 'memberAddCommandFunc member_command.go:141',
  'member remove': 'memberRemoveCommandFunc member_command.go:191',
  'member update': 'memberUpdateCommandFunc member_command.go:217',
  'member list': 'memberListCommandFunc member_command.go:229',
  'member promote': 'memberPromoteCommandFunc member_command.go:250',
  'make-mirror': 'makeMirrorCommandFunc make_mirror_command.go:124',
  lock: 'lockCommandFunc lock_command.go:50',
  elect: 'electCommandFunc elect_command.go:50',
  'auth status': 'authStatusCommandFunc auth_command.go:54',
  'auth enable': 'authEnableCommandFunc auth_command.go:78',
  'auth disable': 'authDisableCommandFunc auth_command.go:116',
  'user add': 'userAddCommandFunc user_command.go:165',
  'user get': 'userGetCommandFunc user_command.go:193',
  'user list': 'userListCommandFunc user_command.go:220',
  'user delete': 'userDeleteCommandFunc user_command.go:179',
  'user passwd': 'userChangePasswordCommandFunc user_command.go:242',
  'user grant-role': 'userGrantRoleCommandFunc user_command.go:256',
  'user revoke-role': 'userRevokeRoleCommandFunc user_command.go:270',
  'role add': 'roleAddCommandFunc role_command.go:112',
  'role get': 'roleGetCommandFunc role_command.go:141',
  'role list': 'roleListCommandFunc role_command.go:155',
  'role delete': 'roleDeleteCommandFunc role_command.go:126',
  'role grant-permission': 'roleGrantPermissionCommandFunc role_command.go:175',
  'role revoke-permission': 'roleRevokePermissionCommandFunc role_command.go:190',
};

/** Call sites of commands that don't connect through `mustClientFromCmd`. */
const OTHER_CALL_SITES: Readonly<Record<string, string>> = {
  'endpoint health': 'epHealthCommandFunc ep_command.go:96',
  'move-leader':
    'clientConfigFromCmd global.go:129, transferLeadershipCommandFunc move_leader_command.go:46',
  'snapshot save':
    'clientConfigFromCmd global.go:129, mustClientCfgFromCmd global.go:166, snapshotSaveCommandFunc snapshot_command.go:112',
  'check perf': 'clientConfigFromCmd global.go:129, newCheckPerfCommand check.go:155',
  'check datascale': 'clientConfigFromCmd global.go:129, newCheckDatascaleCommand check.go:328',
};

/** Builds the stack trace that Go's logger prints, from the check up to `main`. */
function stackOf(command: string): string {
  const other = OTHER_CALL_SITES[command];
  const own =
    other ??
    `clientConfigFromCmd global.go:129, mustClientFromCmd global.go:175, ${CALL_SITES[command] ?? ''}`;
  const frame = (text: string, name: string, folder: string): string => {
    const [method = '', place = ''] = text.split(' ');
    return `${name}.${method}\n\t${folder}/${place}`;
  };
  const all = (texts: string, name: string, folder = name): readonly string[] =>
    texts.split(', ').map((text) => frame(text, name, folder));
  return [
    ...all('verifyEnv flag.go:85, SetPflagsFromEnv flag.go:63', 'go.etcd.io/etcd/pkg/flags'),
    ...all(own, 'go.etcd.io/etcd/etcdctl/ctlv3/command'),
    ...all(
      '(*Command).execute command.go:989, (*Command).ExecuteC command.go:1117, (*Command).Execute command.go:1041',
      'github.com/spf13/cobra',
    ),
    ...all('Start ctl.go:107, MustStart ctl.go:111', 'go.etcd.io/etcd/etcdctl/ctlv3'),
    ...all('main main.go:59', 'main', 'go.etcd.io/etcd/etcdctl'),
    ...all('main proc.go:283', 'runtime'),
  ].join('\n');
}
