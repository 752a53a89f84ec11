/** Classifies and names a real client's calls before they reach the simulator. */

import { fromUtf8 } from '#base/bytes.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { readBody } from '#node/cli/playground/chaos/client-request.ts';
import type { ExternalRequest } from '#sim/external-clients/input.ts';
import { labelOf } from '#sim/external-clients/labels.ts';

const DESCRIPTION_CHARS_MAX = 60;

type Txn = ReturnType<typeof KVService.Txn.request.decode>;

const pathOf = (request: ExternalRequest): string | undefined =>
  request.do === 'call' ? request.method : gatewayMethod(request.target)?.path;

export const isRead = (request: ExternalRequest): boolean =>
  request.method === 'GET' || pathOf(request) === KVService.Range.path;

function txnOf(request: ExternalRequest): Txn | undefined {
  if (pathOf(request) !== KVService.Txn.path) return undefined;
  const { request: codec, requestType } = KVService.Txn;
  return readBody(codec, requestType, request.body, request.do === 'http');
}

function txnLabel({ compare, success }: Txn): string {
  const operations = success.flatMap(({ request }) =>
    request === undefined || request.type === 'requestTxn' ? [] : [request.value],
  );
  return ['txn', ...new Set([...operations, ...compare].map(({ key }) => fromUtf8(key)))].join(' ');
}

/** Returns one short, printable line, such as `put foo bar`. A transaction lists its keys. */
export function describeCall(request: ExternalRequest): string {
  const txn = txnOf(request);
  const label = txn === undefined ? (labelOf(request) ?? request.method) : txnLabel(txn);
  const start = label
    .slice(0, DESCRIPTION_CHARS_MAX)
    .replaceAll(/\p{C}/gu, (character) => goQuote(character).slice(1, -1));
  return label.length > DESCRIPTION_CHARS_MAX ? `${start}…` : start;
}
