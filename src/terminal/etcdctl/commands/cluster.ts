/** The `etcdctl member` and `etcdctl move-leader` commands. */

import { elementAt } from '#base/assert.ts';
import {
  MemberAddRequest,
  MemberListRequest,
  MemberPromoteRequest,
  MemberRemoveRequest,
  MemberUpdateRequest,
  MoveLeaderRequest,
  StatusRequest,
  type Member,
  type MemberListResponse,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { ClusterService, MaintenanceService } from '#etcd/api/rpc.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import {
  field,
  outputFormat,
  printHeader,
  printJson,
  printMessage,
  printProtobufOrFail,
  idField,
} from '#terminal/etcdctl/output/display.ts';
import { parseGoInt, type FlagSpec } from '#terminal/etcdctl/flags.ts';
import {
  hexId,
  JsonObject,
  jsonObject,
  messageJson,
  type Json,
} from '#terminal/etcdctl/output/go-text.ts';
import { findUrlError } from '#base/text/member-urls.ts';
import {
  exit,
  Exit,
  fail,
  flagBool,
  flagList,
  flagString,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { table } from '#terminal/etcdctl/output/table.ts';

const HEADER = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'];

const memberRow = (m: Member): readonly string[] => [
  hexId(m.ID),
  m.name === '' ? 'unstarted' : 'started',
  m.name,
  m.peerURLs.join(','),
  m.clientURLs.join(','),
  String(m.isLearner),
];

function* list(ctx: ScriptContext): Script {
  const consistency = clientRules(ctx.start.profile).hasMemberConsistency
    ? flagString(ctx, 'consistency')
    : 'l';
  // etcdctl mistakenly reports the default of get's flag here.
  if (consistency !== 'l' && consistency !== 's')
    fail(Exit.BadFeature, 'unknown consistency flag "l"');
  yield* connect(ctx);
  const linearizable =
    clientRules(ctx.start.profile).listsMembersLinearizably && consistency === 'l';
  const r = yield* mustCall(ClusterService.MemberList, MemberListRequest.create({ linearizable }));
  const format = outputFormat(ctx);
  if (format === 'simple') for (const m of r.members) ctx.stdout(`${memberRow(m).join(', ')}\n`);
  else if (format === 'table')
    ctx.stdout(table(ctx.start.profile, HEADER, r.members.map(memberRow)));
  else if (
    format === 'json' &&
    flagBool(ctx, 'hex') &&
    clientRules(ctx.start.profile).hasHexMemberJson
  )
    printJson(ctx, hexMembersJson(ctx, r));
  else if (format === 'json') printMessage(ctx, 'etcdserverpb.MemberListResponse', r);
  else if (format === 'fields') {
    printHeader(ctx, r.header);
    for (const m of r.members) {
      idField(ctx, 'ID', m.ID);
      field(ctx, 'Name', goQuote(m.name));
      for (const u of m.peerURLs) field(ctx, 'PeerURL', goQuote(u));
      for (const u of m.clientURLs) field(ctx, 'ClientURL', goQuote(u));
      field(ctx, 'IsLearner', m.isLearner);
      ctx.stdout('\n');
    }
  } else printProtobufOrFail(ctx, format, 'etcdserverpb.MemberListResponse', r);
  return exit();
}

const ID_KEYS: ReadonlySet<string> = new Set(['cluster_id', 'member_id', 'ID']);

/** Replaces the cluster and member IDs with hex strings. */
function withHexIds(json: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  if (!(json instanceof JsonObject)) return json.map(withHexIds);
  return new JsonObject(
    json.entries.map(([key, value]) => [
      key,
      ID_KEYS.has(key) && typeof value === 'bigint' ? hexId(value) : withHexIds(value),
    ]),
  );
}

/**
 * Builds the JSON for `member list --hex`, with IDs as hex strings. Before 3.7, it has only these
 * member fields, even if empty. 3.5 spells the last one `clientURLS`.
 */
function hexMembersJson(ctx: ScriptContext, response: MemberListResponse): Json {
  const { hexKeepsMemberFields, hexClientUrlsKey: urls } = clientRules(ctx.start.profile);
  if (hexKeepsMemberFields)
    return withHexIds(messageJson('etcdserverpb.MemberListResponse', response));
  const { header, members } = response;
  const orNull = (list: readonly string[]): Json => (list.length === 0 ? null : list);
  return jsonObject(
    [
      'header',
      jsonObject(
        ['cluster_id', hexId(header?.clusterId ?? 0n)],
        ['member_id', hexId(header?.memberId ?? 0n)],
        ['raft_term', header?.raftTerm ?? 0n],
      ),
    ],
    [
      'members',
      members.map((m) =>
        jsonObject(
          ['ID', hexId(m.ID)],
          ['name', m.name],
          ['peerURLs', orNull(m.peerURLs)],
          [urls, orNull(m.clientURLs)],
        ),
      ),
    ],
  );
}

const printChange = (ctx: ScriptContext, type: string, message: object, simple: string): void => {
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(simple);
  else if (
    format === 'json' &&
    flagBool(ctx, 'hex') &&
    clientRules(ctx.start.profile).hasHexMemberChanges
  )
    printJson(ctx, withHexIds(messageJson(type, message)));
  else if (format === 'json') printMessage(ctx, type, message);
  else printProtobufOrFail(ctx, format, type, message);
};

/** Validates URLs as etcd does and returns them sorted. */
function checkUrls(urls: readonly string[]): readonly string[] {
  const problem = findUrlError(urls);
  return problem === undefined ? urls.toSorted() : fail(Exit.Error, problem);
}

function memberId(ctx: ScriptContext): bigint {
  const [text] = ctx.args;
  if (text === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'member ID is not provided');
  const id = parseGoInt(text, 16, 'uint64');
  return id.type === 'ok'
    ? id.value
    : fail(Exit.BadArgs, `bad member ID arg (${id.message}), expecting ID in Hex`);
}

const padId = (id: bigint): string => id.toString(16).padStart(16, ' ');

function* add(ctx: ScriptContext): Script {
  const [name] = ctx.args;
  if (name === undefined) return fail(Exit.BadArgs, 'member name not provided');
  if (ctx.args.length > 1) {
    const hint =
      ctx.args.length === 2 && /^https?:\/\//.test(elementAt(ctx.args, 1))
        ? `, did you mean --peer-urls=${elementAt(ctx.args, 1)}`
        : '';
    return fail(Exit.BadArgs, `too many arguments${hint}`);
  }
  const urls = flagList(ctx, 'peer-urls');
  if (urls.length === 0) return fail(Exit.BadArgs, 'member peer urls not provided');
  const peerURLs = checkUrls(urls);
  yield* connect(ctx);
  const r = yield* mustCall(
    ClusterService.MemberAdd,
    MemberAddRequest.create({ peerURLs, isLearner: flagBool(ctx, 'learner') }),
  );
  const added = r.member?.ID ?? 0n;
  const format = outputFormat(ctx);
  if (format !== 'simple') {
    printChange(ctx, 'etcdserverpb.MemberAddResponse', r, '');
    return exit();
  }
  const how =
    flagBool(ctx, 'learner') && clientRules(ctx.start.profile).namesAddedLearners
      ? 'added as learner'
      : 'added';
  ctx.stdout(`Member ${padId(added)} ${how} to cluster ${padId(r.header?.clusterId ?? 0n)}\n`);
  const cluster = r.members.flatMap((m) =>
    m.peerURLs.map((u) => `${m.ID === added ? name : m.name}=${u}`),
  );
  ctx.stdout(
    `\nETCD_NAME="${name}"\nETCD_INITIAL_CLUSTER="${cluster.join(',')}"\nETCD_INITIAL_ADVERTISE_PEER_URLS="${r.member?.peerURLs.join(',') ?? ''}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n`,
  );
  return exit();
}

function* remove(ctx: ScriptContext): Script {
  const ID = memberId(ctx);
  yield* connect(ctx);
  const r = yield* mustCall(ClusterService.MemberRemove, MemberRemoveRequest.create({ ID }));
  printChange(
    ctx,
    'etcdserverpb.MemberRemoveResponse',
    r,
    `Member ${padId(ID)} removed from cluster ${padId(r.header?.clusterId ?? 0n)}\n`,
  );
  return exit();
}

function* update(ctx: ScriptContext): Script {
  const ID = memberId(ctx);
  const urls = flagList(ctx, 'peer-urls');
  if (urls.length === 0) return fail(Exit.BadArgs, 'member peer urls not provided');
  yield* connect(ctx);
  checkUrls(urls);
  const r = yield* mustCall(
    ClusterService.MemberUpdate,
    MemberUpdateRequest.create({ ID, peerURLs: urls }),
  );
  printChange(
    ctx,
    'etcdserverpb.MemberUpdateResponse',
    r,
    `Member ${padId(ID)} updated in cluster ${padId(r.header?.clusterId ?? 0n)}\n`,
  );
  return exit();
}

function* promote(ctx: ScriptContext): Script {
  const ID = memberId(ctx);
  yield* connect(ctx);
  const r = yield* mustCall(ClusterService.MemberPromote, MemberPromoteRequest.create({ ID }));
  printChange(
    ctx,
    'etcdserverpb.MemberPromoteResponse',
    r,
    `Member ${padId(ID)} promoted in cluster ${padId(r.header?.clusterId ?? 0n)}\n`,
  );
  return exit();
}

function* moveLeader(ctx: ScriptContext): Script {
  const [text] = ctx.args;
  if (text === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'move-leader command needs 1 argument');
  const target = parseGoInt(text, 16, 'uint64');
  if (target.type === 'error') return fail(Exit.BadArgs, target.message);
  yield* connect(ctx);
  for (const endpoint of ctx.endpoints) {
    yield* reauthenticate(ctx, endpoint);
    yield* reauthenticate(ctx, endpoint);
    const status = yield* mustCall(MaintenanceService.Status, StatusRequest.create(), endpoint);
    const leader = status.header?.memberId ?? 0n;
    if (leader !== status.leader) continue;
    const r = yield* mustCall(
      MaintenanceService.MoveLeader,
      MoveLeaderRequest.create({ targetID: target.value }),
      endpoint,
    );
    const format = outputFormat(ctx);
    if (format === 'simple')
      ctx.stdout(`Leadership transferred from ${hexId(leader)} to ${hexId(target.value)}\n`);
    else if (format === 'json') printMessage(ctx, 'etcdserverpb.MoveLeaderResponse', r);
    else printProtobufOrFail(ctx, format, 'etcdserverpb.MoveLeaderResponse', r);
    return exit();
  }
  return fail(Exit.BadArgs, `no leader endpoint given at [${ctx.endpoints.join(' ')}]`);
}

const PEER_URLS = {
  name: 'peer-urls',
  type: 'strings',
  defaultValue: '',
  usage: 'comma-separated peer URLs of the member',
} as const;

const CONSISTENCY: FlagSpec = {
  name: 'consistency',
  type: 'string',
  defaultValue: 'l',
  usage: 'l (linearizable) or s (serializable)',
};

export const memberCommand = (profile: string): Command => ({
  name: 'member',
  use: '<subcommand>',
  short: 'Manages cluster membership',
  flags: [],
  children: [
    {
      name: 'add',
      use: '<memberName> [options]',
      short: 'Adds a member',
      flags: [
        PEER_URLS,
        {
          name: 'learner',
          type: 'bool',
          defaultValue: 'false',
          usage: 'add the member as a learner',
        },
      ],
      run: add,
    },
    {
      name: 'list',
      use: '',
      short: 'Lists the members',
      flags: clientRules(profile).hasMemberConsistency ? [CONSISTENCY] : [],
      run: list,
    },
    {
      name: 'promote',
      use: '<memberID>',
      short: 'Promotes a learner to a voting member',
      flags: [],
      run: promote,
    },
    { name: 'remove', use: '<memberID>', short: 'Removes a member', flags: [], run: remove },
    {
      name: 'update',
      use: '<memberID> [options]',
      short: 'Changes the peer URLs of a member',
      flags: [PEER_URLS],
      run: update,
    },
  ],
});

export const moveLeaderCommand: Command = {
  name: 'move-leader',
  use: '<transferee-member-id>',
  short: 'Makes another member the leader',
  flags: [],
  run: moveLeader,
};
