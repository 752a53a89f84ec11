/**
 * Sends gateway requests as gRPC calls, and returns the responses as the JSON that the gateway
 * would have sent.
 */

import { Client, connectivityState, Metadata } from '@grpc/grpc-js';

import { Code, ERRORS } from '#etcd/api/errors.ts';
import { messageFromJson } from '#etcd/api/json/decode.ts';
import { messageToJson } from '#etcd/api/json/encode.ts';
import { streamResultLine } from '#etcd/api/json/gateway.ts';
import type { Method } from '#etcd/api/rpc.ts';
import { addressOf } from '#runtime/remote/endpoints.ts';
import {
  RESPONSE_BYTES_MAX,
  ResponseBuffer,
  timedOut,
  TOO_LARGE,
  type GatewayResult,
  type GatewayRequestOptions,
} from '#runtime/remote/gateway.ts';
import type { Access } from '#node/server/attach/access.ts';
import { ClosableCredentials } from '#node/server/attach/grpc-credentials.ts';

const CHANNEL_OPTIONS = {
  // Contact only the given address: no proxy from the environment, no service config from DNS.
  'grpc.enable_http_proxy': 0,
  'grpc.service_config_disable_resolution': 1,
  // A write must not be sent twice.
  'grpc.enable_retries': 0,
  'grpc.use_local_subchannel_pool': 1,
  'grpc.enable_channelz': 0,
  'grpc.max_receive_message_length': RESPONSE_BYTES_MAX,
  'grpc-node.flow_control_window': 4 * 1024 * 1024,
};

interface CallStatus {
  readonly code: number;
  readonly details: string;
  readonly metadata: Metadata;
}

/** The codes that grpc-js reports for a broken connection or an unreadable response. */
const TRANSPORT_CODES: ReadonlySet<number> = new Set([
  Code.Canceled,
  Code.Internal,
  Code.Unavailable,
]);

/**
 * Makes one call on its own channel. A shared channel would back off after a failure, and so report
 * a member as down after it has recovered.
 * @returns undefined if the endpoint cannot be reached over gRPC, in which case etcd has not
 * received the request
 */
export async function askOverGrpc(
  method: Method,
  question: GatewayRequestOptions,
  access: Access,
): Promise<GatewayResult | undefined> {
  const request = messageFromJson(method.requestType, JSON.stringify(question.body));
  if (request.type === 'error')
    return { type: 'trouble', kind: 'failed', detail: request.message, code: Code.InvalidArgument };
  const deadline = Date.now() + question.millis;
  const credentials = new ClosableCredentials(new URL(question.url), access);
  const client = new Client(`dns:${addressOf(question.url)}`, credentials, CHANNEL_OPTIONS);
  try {
    const state = await connect(client, deadline);
    if (state === 'timeout') return timedOut(question.millis);
    return state === 'ready'
      ? await call(client, method, request.message, question, deadline)
      : undefined;
  } finally {
    client.close();
    credentials.closeSockets();
  }
}

/** Waits for the first connection attempt. Unlike `waitForReady`, it does not retry. */
async function connect(client: Client, deadline: number): Promise<'ready' | 'failed' | 'timeout'> {
  const channel = client.getChannel();
  for (;;) {
    const state = channel.getConnectivityState(true);
    if (state === connectivityState.READY) return 'ready';
    if (state === connectivityState.TRANSIENT_FAILURE) return 'failed';
    const error = await new Promise((resolve) =>
      channel.watchConnectivityState(state, deadline, resolve),
    );
    if (error !== undefined) return 'timeout';
  }
}

const isGrpc = (metadata: Metadata): boolean =>
  String(metadata.get('content-type')).startsWith('application/grpc');

/**
 * Sends one message and collects the responses. On the wire, every kind of call is a bidirectional
 * stream.
 */
function call(
  client: Client,
  method: Method,
  request: unknown,
  { token, millis, until }: GatewayRequestOptions,
  deadline: number,
): Promise<GatewayResult | undefined> {
  const stream = client.makeBidiStreamRequest(
    method.path,
    (message) => Buffer.from(method.request.encode(message).finish()),
    // Codecs return objects.
    (bytes) => messageToJson(method.responseType, method.response.decode(bytes) as object),
    Metadata.fromHttp2Headers(token === undefined ? {} : { token }),
    { deadline },
  );
  const responses = new ResponseBuffer(until);
  let speaksGrpc = false;
  return new Promise((resolve) => {
    stream.on('metadata', (metadata: Metadata) => (speaksGrpc = isGrpc(metadata)));
    stream.on('data', (json: string) => {
      if (!responses.add(method.kind === 'unary' ? json : streamResultLine(json))) return;
      resolve(responses.answer(200));
      stream.cancel();
    });
    // After a failure, 'error' is emitted before 'end'.
    stream.on('end', () => resolve(responses.answer(200)));
    stream.on('error', (status: CallStatus) => {
      const endsStream = isTimeout(status) && until !== undefined && responses.text !== '';
      resolve(
        endsStream
          ? responses.answer(200)
          : troubleOf(status, speaksGrpc || isGrpc(status.metadata), millis),
      );
    });
    stream.write(request);
    if (until === undefined) stream.end();
  });
}

/**
 * The client and etcd both watch the deadline, and either may notice it first. etcd 3.4 then sends
 * Go's error text with the code Unknown.
 */
const isTimeout = ({ code, details }: CallStatus): boolean =>
  code === Code.DeadlineExceeded || details === ERRORS.DeadlineExceeded.message;

function troubleOf(
  status: CallStatus,
  speaksGrpc: boolean,
  millis: number,
): GatewayResult | undefined {
  const { code, details: detail } = status;
  if (detail.startsWith('etcdserver:')) return { type: 'trouble', kind: 'said', detail, code };
  if (isTimeout(status)) return timedOut(millis);
  // grpc-js has no separate code for its own size limit.
  if (code === Code.ResourceExhausted && detail.startsWith('Received message larger'))
    return TOO_LARGE;
  // This is how grpc-js reports HTTP 404 from a server that speaks HTTP/2 but not gRPC.
  if (code === Code.Unimplemented && !speaksGrpc) return undefined;
  return {
    type: 'trouble',
    kind: speaksGrpc && !TRANSPORT_CODES.has(code) ? 'said' : 'failed',
    detail,
    code,
  };
}
