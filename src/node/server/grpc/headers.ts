/** Parses and validates gRPC request headers, using the Go server's error messages. */

import { goQuote } from '#base/text/go-quote.ts';
import { Code } from '#etcd/api/errors.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import { CERTIFICATE_MARK } from '#etcd/server/contract/step.ts';
import type { Headers } from '#node/server/http2/request-headers.ts';

const HOUR = 3_600_000;
const UNIT_MILLIS: Readonly<Record<string, number>> = {
  H: HOUR,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** Parses a `grpc-timeout` header into milliseconds. Returns undefined if it is malformed. */
export function timeoutMillis(text: string): number | undefined {
  const match = /^(\d{1,8})([HMSmun])$/.exec(text);
  return match === null ? undefined : Number(match[1]) * (UNIT_MILLIS[match[2] ?? ''] ?? NaN);
}

/** Returns the error message for a value that {@link timeoutMillis} rejects. */
function timeoutErrorMessage(text: string): string {
  const found =
    text.length < 2
      ? 'timeout string is too short'
      : text.length > 9
        ? 'timeout string is too long'
        : 'timeout unit is not recognized';
  return `malformed grpc-timeout: transport: ${found}: ${goQuote(text)}`;
}

export const headerText = (headers: Headers, name: string): string => headers.get(name) ?? '';

interface HeaderError {
  /** HTTP status code. */
  readonly status: number;
  readonly code: Code;
  readonly message: string;
}

export const GRPC_TYPE = 'application/grpc';

const isGrpcType = (type: string): boolean =>
  type === GRPC_TYPE || /^application\/grpc[+;]/.test(type);

/** Returns the response content type, which echoes the request's if that is a gRPC type. */
const contentTypeOf = (headers: Headers): string => {
  const type = headerText(headers, 'content-type');
  return type !== GRPC_TYPE && isGrpcType(type) ? type : GRPC_TYPE;
};

/** Returns why the headers are invalid, or undefined if they are valid. */
export function validateGrpcHeaders(headers: Headers): HeaderError | undefined {
  const type = headerText(headers, 'content-type');
  if (!isGrpcType(type))
    return {
      status: 415,
      code: Code.InvalidArgument,
      message: `invalid gRPC request content-type ${goQuote(type)}`,
    };
  const method = headerText(headers, ':method');
  if (method !== 'POST') {
    const message = `Received a HEADERS frame with :method ${goQuote(method)} which should be POST`;
    return { status: 405, code: Code.Internal, message };
  }
  // HTTP/2 forbids this character, and a member would take such a token for a certificate's name.
  if (
    ['token', 'authorization'].some((name) => headerText(headers, name).includes(CERTIFICATE_MARK))
  )
    return { status: 400, code: Code.Internal, message: 'invalid header field value' };
  const timeout = headerText(headers, 'grpc-timeout');
  if (timeout === '' || timeoutMillis(timeout) !== undefined) return undefined;
  return { status: 400, code: Code.Internal, message: timeoutErrorMessage(timeout) };
}

/** What the headers of a request mean for its call. */
export interface GrpcHeaders {
  readonly refusal: HeaderError | undefined;
  readonly method: string;
  /** Undefined for an unknown method. */
  readonly kind: NonNullable<ReturnType<typeof methodByPath>>['kind'] | undefined;
  readonly timeoutMillis: number | undefined;
  readonly encoding: string;
  readonly token: string;
  readonly requiresLeader: boolean;
  readonly apiVersion: string | undefined;
  readonly agent: string;
  /** The response's content type. */
  readonly contentType: string;
}

function readGrpcHeaders(headers: Headers): GrpcHeaders {
  const path = headerText(headers, ':path');
  const known = methodByPath(path);
  return {
    refusal: validateGrpcHeaders(headers),
    // The table's own string compares faster than an equal one.
    method: known?.path ?? path,
    kind: known?.kind,
    timeoutMillis: timeoutMillis(headerText(headers, 'grpc-timeout')),
    encoding: headerText(headers, 'grpc-encoding'),
    token: headerText(headers, 'token') || headerText(headers, 'authorization'),
    requiresLeader: headerText(headers, 'hasleader') === 'true',
    apiVersion: headers.get('client-api-version'),
    agent: headerText(headers, 'user-agent'),
    contentType: contentTypeOf(headers),
  };
}

/** Returns a reader for one connection, whose requests often repeat the previous one's headers. */
export function grpcHeaderReader(): (headers: Headers) => GrpcHeaders {
  let previous: Headers | undefined;
  let read: GrpcHeaders | undefined;
  return (headers) => {
    if (read === undefined || headers !== previous) read = readGrpcHeaders(headers);
    previous = headers;
    return read;
  };
}
