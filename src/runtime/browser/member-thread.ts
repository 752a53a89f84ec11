/**
 * Runs one member in its own worker, exchanging one buffer in each direction per step
 * (node-runtime.ts).
 */

import { decodeRequest, encodeReply } from '#runtime/workers/node-message.ts';
import { NodeRuntime } from '#runtime/workers/node-runtime.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';

let runtime = new NodeRuntime(ETCD_KIND);

onmessage = (event: MessageEvent<ArrayBuffer>) => {
  // An empty message resets the worker for reuse (worker-pool.ts).
  if (event.data.byteLength === 0) {
    runtime = new NodeRuntime(ETCD_KIND);
    return;
  }
  const { number, request } = decodeRequest(new Uint8Array(event.data));
  const reply = encodeReply(number, runtime.handle(request));
  postMessage(reply.buffer, { transfer: [reply.buffer] });
};
