import { messageFromJson, type DecodeResult } from '#etcd/api/json/decode.ts';
import { messageFromProtoJson } from '#etcd/api/json/decode-proto.ts';
import { isGateway2, type GatewayRelease } from '#etcd/api/json/gateway.ts';

/** Decodes a request as this release of the gateway does. */
export const requestFromJson = (
  gateway: GatewayRelease,
  type: string,
  json: string,
  hasNewerErrors = false,
): DecodeResult =>
  isGateway2(gateway)
    ? messageFromProtoJson(type, json, gateway === '3.5 of Debian')
    : messageFromJson(type, json, hasNewerErrors);
