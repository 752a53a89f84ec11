/**
 * Maintenance.Snapshot streams the current database in chunks, followed by its hash
 * (server/etcdserver/api/v3rpc/maintenance.go).
 */

import type { Bytes } from '#base/bytes.ts';
import type { SnapshotTransfer } from '#etcd/server/state/streams.ts';
import { SnapshotResponse } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { Code } from '#etcd/api/errors.ts';
import { fail, stream } from '#etcd/server/responses/respond.ts';
import { callKey, type OpenCall } from '#etcd/server/state/calls.ts';
import { humanBytes } from '#base/text/human-bytes.ts';
import { finish, type Work } from '#base/work.ts';
import { storageVersion, type ServerState } from '#etcd/server/state/server-state.ts';
import { encodeDatabase, encodeSnapshotFile } from '#etcd/server/snapshot/file.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';

/** etcd's snapshotSendBufferSize. */
const CHUNK_BYTES = 32 * 1024;
const HASH_BYTES = 32;

const sizeFields = (total: number) => ({ 'total-bytes': total, size: humanBytes(total) });

function versionField(server: ServerState): Readonly<Record<string, string>> {
  const version = storageVersion(server);
  return version === undefined ? {} : { 'storage-version': version };
}

/** Returns the contents of the database file. */
export const databaseFile = (server: ServerState): Bytes =>
  finish(encodeDatabase(server.machine, server.config));

function* snapshotFile(
  { machine, config }: ServerState,
  { id, event }: OpenCall,
): Work<ResultOf<'snapshot-file'>> {
  const file = yield* encodeSnapshotFile(yield* encodeDatabase(machine, config));
  return { type: 'snapshot-file', cause: event, call: id, file };
}

/** Captures the snapshot to send. */
export function sendSnapshot(server: ServerState, call: OpenCall): void {
  const done = server.jobs.start(callKey(call.id), snapshotFile(server, call));
  if (done !== undefined) finishSnapshotFile(server, done);
}

/** Starts the transfer. Chunks are sent as the client reads them. */
export function finishSnapshotFile(
  server: ServerState,
  { call, cause, file }: ResultOf<'snapshot-file'>,
): void {
  server.out.log(
    'snapshot-sending',
    { ...sizeFields(file.length - HASH_BYTES), ...versionField(server) },
    cause,
  );
  server.snapshots.add({ call, file, sent: 0 });
}

/** Sends snapshot chunks as far as each client's flow control allows. */
export function deliverSnapshots(server: ServerState): void {
  for (const sending of server.snapshots.all()) {
    const call = server.calls.get(sending.call);
    if (call === undefined) server.snapshots.remove(sending.call);
    else while (server.calls.hasRoom(call.id) && !sendChunk(server, call, sending));
  }
}

/** @returns whether this was the last chunk */
function sendChunk(server: ServerState, call: OpenCall, sending: SnapshotTransfer): boolean {
  const { file, sent } = sending;
  const total = file.length - HASH_BYTES;
  const isHash = sent === total;
  const end = isHash ? file.length : Math.min(sent + CHUNK_BYTES, total);
  const size = sizeFields(total);
  const event = isHash
    ? server.out.log(
        'snapshot-checksum',
        { 'total-bytes': total, 'checksum-size': HASH_BYTES },
        call.event,
      )
    : call.event;
  const piece = SnapshotResponse.create({
    remainingBytes: BigInt(isHash ? 0 : total - end),
    blob: file.slice(sent, end),
    version: storageVersion(server) ?? '',
  });
  stream(server, call, MaintenanceService.Snapshot, piece, event);
  sending.sent = end;
  if (!isHash) return false;
  server.snapshots.remove(call.id);
  fail(
    server,
    call.id,
    { code: Code.OK, message: '' },
    server.out.log(
      'snapshot-sent',
      {
        ...size,
        took: storageVersion(server) === undefined ? 'now' : '0s',
        ...versionField(server),
      },
      event,
    ),
  );
  return true;
}
