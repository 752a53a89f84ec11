/** The `etcdctl lease` commands. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { goQuoteBytes } from '#base/text/go-quote.ts';
import { decodeLossless } from '#base/bytes.ts';
import {
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  LeaseLeasesRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  ResponseHeader,
} from '#etcd/api/gen/rpc.ts';
import { base64 } from '#base/text/base64.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import {
  field,
  headerEntries,
  notSupported,
  outputFormat,
  type Format,
  printHeader,
  printJson,
  printMessage,
  printProtobufOrFail,
  leaseField,
} from '#terminal/etcdctl/output/display.ts';
import { parseGoInt } from '#terminal/etcdctl/flags.ts';
import { jsonObject, leaseHex } from '#terminal/etcdctl/output/go-text.ts';
import {
  enterPhase,
  call,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  type PhaseResult,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { Serializable } from '#base/serializable.ts';
import { TRANSPORT_CLOSING } from '#terminal/etcdctl/connection/client.ts';
import { firstRenewalMicros } from '#terminal/etcdctl/connection/session.ts';

/** Parses the command's only argument as a lease ID. */
function leaseArgument(ctx: ScriptContext, missing: string): bigint {
  const [text] = ctx.args;
  if (text === undefined || ctx.args.length !== 1) return fail(Exit.BadArgs, missing);
  const id = parseGoInt(text, 16, 'int64');
  return id.type === 'ok'
    ? id.value
    : fail(Exit.BadArgs, `bad lease ID arg (${id.message}), expecting ID in Hex`);
}

/** Prints only the header, as etcdctl does for these responses in protobuf format. */
function printHeaderOnly(
  ctx: ScriptContext,
  format: Format,
  header: ResponseHeader | undefined,
): void {
  if (format !== 'protobuf') return notSupported(format);
  ctx.stdout(ResponseHeader.encode(header ?? ResponseHeader.create()).finish());
}

function* grant(ctx: ScriptContext): Script {
  const [text] = ctx.args;
  if (text === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'lease grant command needs TTL argument');
  const ttl = parseGoInt(text, 10, 'int64');
  if (ttl.type === 'error') return fail(Exit.BadArgs, `bad TTL (${ttl.message})`);
  yield* connect(ctx);
  const result = yield* call(LeaseService.LeaseGrant, LeaseGrantRequest.create({ TTL: ttl.value }));
  if (!result.ok)
    return fail(Exit.Error, `failed to grant lease (${formatCallError(result.error)})`);
  const r = result.value;
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(`lease ${leaseHex(r.ID)} granted with TTL(${r.TTL}s)\n`);
  else if (format === 'json')
    printJson(
      ctx,
      jsonObject(...headerEntries(r.header), ['ID', r.ID], ['TTL', r.TTL], ['Error', r.error]),
    );
  else if (format === 'fields') {
    printHeader(ctx, r.header);
    leaseField(ctx, 'ID', r.ID);
    field(ctx, 'TTL', r.TTL);
  } else printHeaderOnly(ctx, format, r.header);
  return exit();
}

function* revoke(ctx: ScriptContext): Script {
  const id = leaseArgument(ctx, 'lease revoke command needs 1 argument');
  yield* connect(ctx);
  const result = yield* call(LeaseService.LeaseRevoke, LeaseRevokeRequest.create({ ID: id }));
  if (!result.ok)
    return fail(Exit.Error, `failed to revoke lease (${formatCallError(result.error)})`);
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(`lease ${leaseHex(id)} revoked\n`);
  else if (format === 'json') printMessage(ctx, 'etcdserverpb.LeaseRevokeResponse', result.value);
  else if (format === 'fields') printHeader(ctx, result.value.header);
  else printProtobufOrFail(ctx, format, 'etcdserverpb.LeaseRevokeResponse', result.value);
  return exit();
}

function* timetolive(ctx: ScriptContext): Script {
  const id = leaseArgument(ctx, 'lease timetolive command needs lease ID as argument');
  const keys = flagBool(ctx, 'keys');
  yield* connect(ctx);
  const result = yield* call(
    LeaseService.LeaseTimeToLive,
    LeaseTimeToLiveRequest.create({ ID: id, keys }),
  );
  if (!result.ok) return fail(Exit.BadConnection, formatCallError(result.error));
  const r = result.value;
  const format = outputFormat(ctx);
  if (format === 'simple') {
    if (r.grantedTTL === 0n && r.TTL === -1n)
      ctx.stdout(`lease ${leaseHex(r.ID)} already expired\n`);
    else
      ctx.stdout(
        `lease ${leaseHex(r.ID)} granted with TTL(${r.grantedTTL}s), remaining(${r.TTL}s)${keys ? `, attached keys([${r.keys.map(decodeLossless).join(' ')}])` : ''}\n`,
      );
  } else if (format === 'json') {
    printJson(
      ctx,
      jsonObject(
        ...headerEntries(r.header),
        ['id', r.ID],
        ['ttl', r.TTL],
        ['granted-ttl', r.grantedTTL],
        ['keys', r.keys.length === 0 ? null : r.keys.map(base64)],
      ),
    );
  } else if (format === 'fields') {
    printHeader(ctx, r.header);
    leaseField(ctx, 'ID', r.ID);
    field(ctx, 'TTL', r.TTL);
    field(ctx, 'GrantedTTL', r.grantedTTL);
    for (const key of r.keys) field(ctx, 'Key', goQuoteBytes(key));
  } else printHeaderOnly(ctx, format, r.header);
  return exit();
}

function* list(ctx: ScriptContext): Script {
  yield* connect(ctx);
  const result = yield* call(LeaseService.LeaseLeases, LeaseLeasesRequest.create());
  if (!result.ok) return fail(Exit.BadConnection, formatCallError(result.error));
  const r = result.value;
  const format = outputFormat(ctx);
  if (format === 'simple') {
    ctx.stdout(`found ${r.leases.length} leases\n`);
    for (const lease of r.leases) ctx.stdout(`${leaseHex(lease.ID)}\n`);
  } else if (format === 'json')
    printJson(
      ctx,
      jsonObject(...headerEntries(r.header), [
        'leases',
        r.leases.map((l) => jsonObject(['id', l.ID])),
      ]),
    );
  else if (format === 'fields') {
    printHeader(ctx, r.header);
    for (const lease of r.leases) leaseField(ctx, 'ID', lease.ID);
  } else printHeaderOnly(ctx, format, r.header);
  return exit();
}

const STREAM = 1;
const RENEW_TIMER = 1;
/** Delay before reopening a broken stream, in µs. */
const REOPEN_MICROS = 500_000;
const REOPEN_TIMER = 2;
const GIVE_UP_TIMER = 3;

type KeepAlive = { readonly id: bigint };

/** Interval at which the client checks for leases to renew. */
const RENEW_POLL_SECONDS = 0.5;

function* keepAlive(ctx: ScriptContext): Script {
  const id = leaseArgument(ctx, 'lease keep-alive command needs lease ID as argument');
  yield* connect(ctx);
  const renew = LeaseKeepAliveRequest.encode({ ID: id }).finish();
  yield* reauthenticate(ctx);
  ctx.open(STREAM, LeaseService.LeaseKeepAlive.path, renew);
  // Lease 0 encodes as an empty message, which `open` does not send.
  if (renew.length === 0) ctx.send(STREAM, renew);
  if (!flagBool(ctx, 'once')) ctx.timer(GIVE_UP_TIMER, firstRenewalMicros(ctx));
  return enterPhase('lease keep-alive wait', { id });
}

/** Handles one event of a running keep-alive and re-enters the phase. */
function* keepAliveWait(ctx: ScriptContext, data: Serializable): Script {
  const { id } = data as KeepAlive; // Only `keepAlive` and this phase enter it.
  const once = flagBool(ctx, 'once');
  const again = enterPhase('lease keep-alive wait', data);
  const renew = LeaseKeepAliveRequest.encode({ ID: id }).finish();
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') return exit(event.signal === 'INT' ? 130 : 143);
  if (event.type === 'timer') {
    if (event.timer === GIVE_UP_TIMER) return expired(ctx, id);
    if (event.timer === REOPEN_TIMER)
      ctx.logInAndOpen(STREAM, LeaseService.LeaseKeepAlive.path, renew);
    else ctx.send(STREAM, renew);
    return again;
  }
  if (event.type === 'stream-end') {
    const { error } = event;
    // `--once` retries only after a broken connection.
    if (once && error !== undefined && error.message !== TRANSPORT_CLOSING.message)
      return fail(Exit.BadConnection, formatCallError(error));
    ctx.cancelTimer(RENEW_TIMER);
    ctx.timer(REOPEN_TIMER, REOPEN_MICROS);
    return again;
  }
  if (event.type !== 'stream') return again;
  const r = LeaseKeepAliveResponse.decode(event.body);
  if (r.TTL <= 0n)
    return once
      ? fail(Exit.BadConnection, 'etcdserver: requested lease not found')
      : expired(ctx, id);
  printKeepAlive(ctx, r);
  if (once) return exit();
  // Every half second, the client renews leases that have used a third of their TTL.
  const wait = Math.ceil(Number(r.TTL) / 3 / RENEW_POLL_SECONDS) * RENEW_POLL_SECONDS;
  ctx.timer(RENEW_TIMER, wait * MICROS_PER_SECOND);
  // The client gives the lease up once its TTL has passed without a renewal.
  ctx.timer(GIVE_UP_TIMER, Number(r.TTL) * MICROS_PER_SECOND);
  return again;
}

function expired(ctx: ScriptContext, id: bigint): PhaseResult {
  if (outputFormat(ctx) === 'simple') ctx.stdout(`lease ${leaseHex(id)} expired or revoked.\n`);
  return exit();
}

function printKeepAlive(ctx: ScriptContext, r: LeaseKeepAliveResponse): void {
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(`lease ${leaseHex(r.ID)} keepalived with TTL(${r.TTL})\n`);
  else if (format === 'json')
    printJson(ctx, jsonObject(...headerEntries(r.header), ['ID', r.ID], ['TTL', r.TTL]));
  else if (format === 'fields') {
    printHeader(ctx, r.header);
    leaseField(ctx, 'ID', r.ID);
    field(ctx, 'TTL', r.TTL);
  } else printHeaderOnly(ctx, format, r.header);
}

export const leaseCommand: Command = {
  name: 'lease',
  use: '<subcommand>',
  short: 'Grants, renews and revokes leases',
  flags: [],
  children: [
    {
      name: 'grant',
      use: '<ttl>',
      short: 'Creates a lease with a TTL in seconds',
      flags: [],
      run: grant,
    },
    {
      name: 'keep-alive',
      use: '[options] <leaseID>',
      short: 'Renews a lease continuously',
      flags: [
        {
          name: 'once',
          type: 'bool',
          defaultValue: 'false',
          usage: 'renew the lease once and exit',
        },
      ],
      run: keepAlive,
      phases: { 'lease keep-alive wait': keepAliveWait },
    },
    { name: 'list', use: '', short: 'Lists the leases', flags: [], run: list, hasNoTimeout: true },
    {
      name: 'revoke',
      use: '<leaseID>',
      short: 'Revokes a lease and deletes its keys',
      flags: [],
      run: revoke,
    },
    {
      name: 'timetolive',
      use: '<leaseID> [options]',
      short: 'Shows the remaining TTL of a lease',
      flags: [
        {
          name: 'keys',
          type: 'bool',
          defaultValue: 'false',
          usage: 'list the attached keys',
        },
      ],
      run: timetolive,
      hasNoTimeout: true,
    },
  ],
};
