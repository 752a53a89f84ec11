/** The `etcdctl endpoint` commands. */

import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  AlarmType,
  HashKVRequest,
  MemberListRequest,
  RangeRequest,
  StatusRequest,
  type HashKVResponse,
  type StatusResponse,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { ClusterService, KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { utf8 } from '#base/bytes.ts';
import { formatDuration } from '#base/text/go-duration.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import {
  connect,
  reauthenticate,
  loginAtEach,
  prepare,
} from '#terminal/etcdctl/connection/connect.ts';
import {
  field,
  notSupported,
  outputFormat,
  printHeader,
  printJson,
} from '#terminal/etcdctl/output/display.ts';
import { hexId, humanSize, jsonObject, messageJson } from '#terminal/etcdctl/output/go-text.ts';
import {
  call,
  decodeCallResult,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  flagInt,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { table } from '#terminal/etcdctl/output/table.ts';

/** Returns the given endpoints, or all members' client URLs with --cluster. */
export function* targetEndpoints(
  ctx: ScriptContext,
): Generator<IoRequest, readonly string[], IoResult> {
  if (!flagBool(ctx, 'cluster')) return ctx.endpoints;
  const result = yield* call(
    ClusterService.MemberList,
    MemberListRequest.create({
      linearizable: clientRules(ctx.start.profile).listsMembersLinearizably,
    }),
  );
  if (!result.ok)
    return fail(
      Exit.Error,
      `failed to fetch endpoints from etcd cluster member list: ${formatCallError(result.error)}`,
    );
  return result.value.members.flatMap((m) => m.clientURLs);
}

interface Health {
  readonly endpoint: string;
  readonly healthy: boolean;
  readonly took: string;
  readonly error: string;
}

function* health(ctx: ScriptContext): Script {
  // 3.6 requires authentication to list members.
  const logsInFirst = flagBool(ctx, 'cluster') && clientRules(ctx.start.profile).healthLogsInFirst;
  yield* logsInFirst ? connect(ctx, Exit.Error) : prepare(ctx);
  const all = yield* targetEndpoints(ctx);
  const refused = logsInFirst ? new Map<string, string>() : yield* loginAtEach(ctx, all);
  const endpoints = all.filter((endpoint) => !refused.has(endpoint));
  const probe = RangeRequest.encode(RangeRequest.create({ key: utf8('health') })).finish();
  const answer =
    endpoints.length === 0
      ? undefined
      : yield { type: 'calls', method: KVService.Range.path, body: probe, endpoints };
  const answers = answer?.type === 'calls' ? answer.answers : [];
  const results: Health[] = [...refused].map(([endpoint, error]) => ({
    endpoint,
    healthy: false,
    took: '',
    error,
  }));
  for (const a of answers) {
    const result = decodeCallResult(KVService.Range, a);
    // A permission error still went through consensus.
    const answered = result.ok || result.error.message === 'etcdserver: permission denied';
    const alarms =
      answered && clientRules(ctx.start.profile).healthChecksAlarms
        ? yield* activeAlarms(a.endpoint)
        : '';
    results.push({
      endpoint: a.endpoint,
      healthy: answered && alarms === '',
      took: formatDuration(a.tookMicros * 1000),
      error: result.ok || answered ? alarms : formatCallError(result.error),
    });
  }
  printHealth(ctx, results);
  if (results.some((r) => !r.healthy)) fail(Exit.Error, 'unhealthy cluster');
  return exit();
}

/**
 * Returns the alarms that make 3.5 report a responsive member as unhealthy, or ''. A user without
 * access to alarms sees none.
 */
function* activeAlarms(endpoint: string): Generator<IoRequest, string, IoResult> {
  const request = AlarmRequest.create({
    action: AlarmRequest_AlarmAction.GET,
    alarm: AlarmType.NONE,
  });
  const result = yield* call(MaintenanceService.Alarm, request, endpoint);
  if (!result.ok) return 'Unable to fetch the alarm list';
  const { alarms } = result.value;
  return alarms.length === 0
    ? ''
    : `Active Alarm(s): ${alarms.map((one) => `${ALARM_NAMES.get(one.alarm) ?? 'UNKNOWN'} `).join('')}`;
}

const ALARM_NAMES: ReadonlyMap<number, string> = new Map([
  [AlarmType.NOSPACE, 'NOSPACE'],
  [AlarmType.CORRUPT, 'CORRUPT'],
]);

function printHealth(ctx: ScriptContext, results: readonly Health[]): void {
  const format = outputFormat(ctx);
  const { printsHealthToStderr } = clientRules(ctx.start.profile);
  const out = (text: string): void => (printsHealthToStderr ? ctx.stderr(text) : ctx.stdout(text));
  if (format === 'simple') {
    for (const r of results) {
      if (r.healthy)
        out(`${r.endpoint} is healthy: successfully committed proposal: took = ${r.took}\n`);
      else ctx.stderr(`${r.endpoint} is unhealthy: failed to commit proposal: ${r.error}\n`);
    }
  } else if (format === 'json')
    printJson(
      ctx,
      results.map((r) =>
        jsonObject(
          ['endpoint', r.endpoint],
          ['health', r.healthy],
          ['took', r.took],
          ['error', r.error === '' ? undefined : r.error],
        ),
      ),
    );
  else if (format === 'table')
    ctx.stdout(
      table(
        ctx.start.profile,
        ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
        results.map((r) => [r.endpoint, String(r.healthy), r.took, r.error]),
      ),
    );
  else if (format === 'fields') {
    for (const r of results) {
      field(ctx, 'Endpoint', goQuote(r.endpoint));
      field(ctx, 'Health', r.healthy);
      field(ctx, 'Took', r.took);
      field(ctx, 'Error', r.error);
      ctx.stdout('\n');
    }
  } else notSupported(format);
}

/** Clears the fields of a newer server that an older client does not know. */
const withoutNewerFields = (ctx: ScriptContext, status: StatusResponse): StatusResponse =>
  clientRules(ctx.start.profile).hasStorageStatus
    ? status
    : { ...status, storageVersion: '', dbSizeQuota: 0n, downgradeInfo: undefined };

interface EndpointStatus {
  readonly endpoint: string;
  readonly status: StatusResponse;
}

function* status(ctx: ScriptContext): Script {
  yield* connect(ctx);
  const found: EndpointStatus[] = [];
  let failed = false;
  for (const endpoint of yield* targetEndpoints(ctx)) {
    yield* reauthenticate(ctx, endpoint);
    const result = yield* call(MaintenanceService.Status, StatusRequest.create(), endpoint);
    if (result.ok) found.push({ endpoint, status: withoutNewerFields(ctx, result.value) });
    else {
      failed = true;
      ctx.stderr(
        `Failed to get the status of endpoint ${endpoint} (${formatCallError(result.error)})\n`,
      );
    }
  }
  printStatus(ctx, found);
  return exit(failed ? Exit.Error : Exit.Success);
}

const STATUS_HEADER = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'DB SIZE',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
];

const NEWER_STATUS_HEADER = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'STORAGE VERSION',
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
];

/** Builds a 3.6 status row, which adds storage version, space usage and downgrade state. */
function newerStatusRow(of: EndpointStatus): readonly string[] {
  const { status: s } = of;
  const [endpoint = '', id = '', version = '', size = '', ...rest] = statusRow(of);
  const unused = s.dbSize === 0n ? 0n : 100n - (s.dbSizeInUse * 100n) / s.dbSize;
  const space = [size, humanSize(s.dbSizeInUse), `${unused}%`, humanSize(s.dbSizeQuota)];
  const { enabled = false, targetVersion = '' } = s.downgradeInfo ?? {};
  return [
    endpoint,
    id,
    version,
    s.storageVersion,
    ...space,
    ...rest,
    targetVersion,
    String(enabled),
  ];
}

const statusRow = ({ endpoint, status: s }: EndpointStatus): readonly string[] => [
  endpoint,
  hexId(s.header?.memberId ?? 0n),
  s.version,
  humanSize(s.dbSize),
  String(s.leader === s.header?.memberId),
  String(s.isLearner),
  String(s.raftTerm),
  String(s.raftIndex),
  String(s.raftAppliedIndex),
  s.errors.join(', '),
];

function printStatus(ctx: ScriptContext, found: readonly EndpointStatus[]): void {
  const format = outputFormat(ctx);
  const { hasStorageStatus } = clientRules(ctx.start.profile);
  const row = hasStorageStatus ? newerStatusRow : statusRow;
  if (format === 'simple') for (const s of found) ctx.stdout(`${row(s).join(', ')}\n`);
  else if (format === 'table')
    ctx.stdout(
      table(
        ctx.start.profile,
        hasStorageStatus ? NEWER_STATUS_HEADER : STATUS_HEADER,
        found.map(row),
      ),
    );
  else if (format === 'json')
    printJson(
      ctx,
      found.map((s) =>
        jsonObject(
          ['Endpoint', s.endpoint],
          ['Status', messageJson('etcdserverpb.StatusResponse', s.status)],
        ),
      ),
    );
  else if (format === 'fields') {
    for (const { endpoint, status: s } of found) {
      printHeader(ctx, s.header);
      field(ctx, 'Version', goQuote(s.version));
      if (hasStorageStatus) field(ctx, 'StorageVersion', goQuote(s.storageVersion));
      field(ctx, 'DBSize', s.dbSize);
      if (hasStorageStatus) field(ctx, 'DBSizeInUse', s.dbSizeInUse);
      if (hasStorageStatus) field(ctx, 'DBSizeQuota', s.dbSizeQuota);
      field(ctx, 'Leader', s.leader);
      field(ctx, 'IsLearner', s.isLearner);
      field(ctx, 'RaftIndex', s.raftIndex);
      field(ctx, 'RaftTerm', s.raftTerm);
      field(ctx, 'RaftAppliedIndex', s.raftAppliedIndex);
      field(ctx, 'Errors', `[${s.errors.join(' ')}]`);
      field(ctx, 'Endpoint', goQuote(endpoint));
      if (hasStorageStatus)
        field(ctx, 'DowngradeTargetVersion', goQuote(s.downgradeInfo?.targetVersion ?? ''));
      if (hasStorageStatus) field(ctx, 'DowngradeEnabled', s.downgradeInfo?.enabled ?? false);
      ctx.stdout('\n');
    }
  } else notSupported(format);
}

function* hashkv(ctx: ScriptContext): Script {
  yield* connect(ctx);
  const found: { readonly endpoint: string; readonly hash: HashKVResponse }[] = [];
  let failure = '';
  for (const endpoint of yield* targetEndpoints(ctx)) {
    yield* reauthenticate(ctx, endpoint);
    const result = yield* call(
      MaintenanceService.HashKV,
      HashKVRequest.create({ revision: flagInt(ctx, 'rev') }),
      endpoint,
    );
    if (result.ok) found.push({ endpoint, hash: result.value });
    else {
      failure = formatCallError(result.error);
      ctx.stderr(`Failed to get the hash of endpoint ${endpoint} (${failure})\n`);
    }
  }
  const format = outputFormat(ctx);
  const { printsHashRevision } = clientRules(ctx.start.profile);
  const row = ({ endpoint, hash: h }: (typeof found)[number]): readonly string[] => [
    endpoint,
    String(h.hash),
    ...(printsHashRevision ? [String(h.hashRevision)] : []),
  ];
  if (format === 'simple') for (const h of found) ctx.stdout(`${row(h).join(', ')}\n`);
  else if (format === 'table')
    ctx.stdout(
      table(
        ctx.start.profile,
        ['ENDPOINT', 'HASH', ...(printsHashRevision ? ['HASH REVISION'] : [])],
        found.map(row),
      ),
    );
  else if (format === 'json')
    printJson(
      ctx,
      found.map((h) =>
        jsonObject(
          ['Endpoint', h.endpoint],
          ['HashKV', messageJson('etcdserverpb.HashKVResponse', h.hash)],
        ),
      ),
    );
  else if (format === 'fields') {
    for (const h of found) {
      printHeader(ctx, h.hash.header);
      field(ctx, 'Endpoint', goQuote(h.endpoint));
      field(ctx, 'Hash', h.hash.hash);
      if (printsHashRevision) field(ctx, 'HashRevision', h.hash.hashRevision);
      ctx.stdout('\n');
    }
  } else notSupported(format);
  if (failure !== '') fail(Exit.Error, failure);
  return exit();
}

/** The flag for commands that use {@link targets}. */
export const CLUSTER_FLAG = {
  name: 'cluster',
  type: 'bool',
  defaultValue: 'false',
  usage: 'run the command on every member of the cluster',
} as const;

export const endpointCommand: Command = {
  name: 'endpoint',
  use: '<subcommand>',
  short: 'Inspects individual endpoints',
  flags: [],
  children: [
    {
      name: 'hashkv',
      use: '',
      short: 'Prints a hash of the key-value history',
      flags: [
        CLUSTER_FLAG,
        {
          name: 'rev',
          type: 'int64',
          defaultValue: '0',
          usage: 'last revision to include in the hash',
        },
      ],
      run: hashkv,
    },
    {
      name: 'health',
      use: '',
      short: 'Checks whether a member can commit',
      flags: [CLUSTER_FLAG],
      run: health,
    },
    {
      name: 'status',
      use: '',
      short: 'Prints the status of each endpoint',
      flags: [CLUSTER_FLAG],
      run: status,
    },
  ],
};
