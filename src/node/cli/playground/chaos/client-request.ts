/** Describes the requests of real clients, so that faults can be aimed at them. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { messageFromJson } from '#etcd/api/json/decode.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import { WireError } from '#etcd/api/wire.ts';
import { EXTERNAL_PROGRAM, type ClientActor } from '#sim/state/client.ts';
import type { ClientCallEvent, SimState } from '#sim/state/sim-state.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

export interface ClientRequest {
  readonly client: ClientActor;
  /** The client's number for the call. */
  readonly call: number;
  readonly member: SimMember;
  /** A method's name, such as `Put`, or an HTTP method and path. */
  readonly name: string;
  /** Transactions count as writes. */
  readonly isWrite: boolean;
  /** Set if the request asks for a lease. */
  readonly leaseSeconds: number | undefined;
}

const WRITES: ReadonlySet<string> = new Set([
  KVService.Put.path,
  KVService.Txn.path,
  KVService.DeleteRange.path,
]);

/** Decodes a gRPC message or a gateway body. Returns undefined if it is malformed. */
export function readBody<T>(
  codec: { decode(body: Bytes): T },
  type: Parameters<typeof messageFromJson>[0],
  body: Bytes,
  isJson: boolean,
): T | undefined {
  if (isJson) {
    const read = messageFromJson(type, fromUtf8(body));
    // The message has the type that was asked for.
    return read.type === 'ok' ? (read.message as T) : undefined;
  }
  try {
    return codec.decode(body);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function requestedTtl(body: Bytes, isJson: boolean): number | undefined {
  const { request, requestType } = LeaseService.LeaseGrant;
  const grant = readBody(request, requestType, body, isJson);
  return grant === undefined ? undefined : Number(grant.TTL);
}

/** Returns the gRPC method of a call, or undefined for an HTTP request outside the gateway. */
export function methodPathOf(
  event: Extract<ClientCallEvent, { type: 'open' }>,
): string | undefined {
  const target = event.target?.split('?')[0];
  return target === undefined ? event.method : gatewayMethod(target)?.path;
}

/** Returns undefined unless the event opens a call from a real client to a member. */
export function clientRequestOf(
  core: SimState,
  client: ClientActor,
  call: number,
  event: ClientCallEvent,
): ClientRequest | undefined {
  if (event.type !== 'open' || client.processes.get(event.process)?.argv[0] !== EXTERNAL_PROGRAM)
    return undefined;
  const member = core.slots.find(({ actor }) => actor === event.member);
  if (member === undefined) return undefined;
  const { method, body } = event;
  const target = event.target?.split('?')[0];
  const path = methodPathOf(event);
  return {
    client,
    call,
    member,
    name: path === undefined ? `${method} ${target}` : path.slice(path.lastIndexOf('/') + 1),
    isWrite: path === undefined ? method !== 'GET' : WRITES.has(path),
    leaseSeconds:
      path === LeaseService.LeaseGrant.path ? requestedTtl(body, target !== undefined) : undefined,
  };
}
