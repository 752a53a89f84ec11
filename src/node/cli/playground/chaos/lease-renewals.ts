/** Follows one lease from its grant, to find the connections that renew it. */

import type { Bytes } from '#base/bytes.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import type { ClientActor } from '#sim/state/client.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import {
  methodPathOf,
  readBody,
  type ClientRequest,
} from '#node/cli/playground/chaos/client-request.ts';

const { LeaseGrant, LeaseKeepAlive } = LeaseService;

/** Returns the ID of the lease that an event renews, if any. */
function renewedId(client: ClientActor, call: number, event: ClientCallEvent): bigint | undefined {
  if (event.type !== 'open' && event.type !== 'send') return undefined;
  const path = event.type === 'open' ? methodPathOf(event) : client.calls.get(call)?.method;
  if (path !== LeaseKeepAlive.path) return undefined;
  const isJson = event.type === 'open' && event.target !== undefined;
  return readBody(LeaseKeepAlive.request, LeaseKeepAlive.requestType, event.body, isJson)?.ID;
}

const grantedId = (body: Bytes, isJson: boolean): bigint | undefined =>
  readBody(LeaseGrant.response, LeaseGrant.responseType, body, isJson)?.ID;

/** Mutable; one per client pause. */
export class LeaseRenewals {
  /** The real clients that have renewed the lease since this set was last cleared. */
  readonly clients = new Set<ClientActor>();
  readonly #grant: ClientRequest;
  #id: bigint | undefined;

  constructor(grant: ClientRequest) {
    this.#grant = grant;
  }

  observe(client: ClientActor, call: number, event: ClientCallEvent): void {
    if (this.#id !== undefined) {
      if (client.isExternal === true && renewedId(client, call, event) === this.#id)
        this.clients.add(client);
    } else if (client === this.#grant.client && call === this.#grant.call) {
      if (event.type === 'message' || event.type === 'http-body')
        this.#id = grantedId(event.body, event.type === 'http-body');
    }
  }
}
