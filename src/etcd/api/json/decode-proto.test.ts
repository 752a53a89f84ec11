import { describe, expect, it } from 'vitest';
import { messageFromJson } from '#etcd/api/json/decode.ts';
import { messageFromProtoJson } from '#etcd/api/json/decode-proto.ts';
import { utf8 } from '#base/bytes.ts';

const range = (text: string) => messageFromProtoJson('etcdserverpb.RangeRequest', text, true);

describe('the etcd 3.6 gateway decoder', () => {
  it('accepts both name styles, quoted numbers, nulls, unknown fields and empty bodies', () => {
    const text =
      '{"key":"YQ==","range_end":"AA==","limit":"2","sortOrder":"DESCEND","bogus":[{"a":[1]}],"revision":null}';
    expect(range(text)).toEqual(messageFromJson('etcdserverpb.RangeRequest', text));
    expect(range('')).toEqual(range('{}'));
  });

  it('accepts integers in any notation and unpadded base64 in either alphabet', () => {
    expect(range('{"limit":1e3}')).toMatchObject({ message: { limit: 1000n } });
    expect(range('{"limit":5.0}')).toMatchObject({ message: { limit: 5n } });
    expect(range('{"limit":-0}')).toMatchObject({ message: { limit: 0n } });
    expect(range('{"key":"YQ"}')).toMatchObject({ message: { key: utf8('a') } });
    expect(range('{"key":"_-8="}')).toMatchObject({ message: { key: Uint8Array.of(255, 239) } });
  });

  it.each(['SIDEWAYS', 'constructor', '__proto__'])('ignores the unknown enum name %s', (name) => {
    expect(range(`{"sort_order":"${name}"}`)).toEqual(range('{}'));
  });

  it.each([
    [
      '{"key":"AA==","range_end":"AA==","rangeEnd":"AA=="}',
      '(line 1:34): duplicate field "rangeEnd"',
    ],
    ['{"key":"a"}', '(line 1:8): invalid value for bytes field key: "a"'],
    ['{"key":"AA==",\n "limit":"x"}', '(line 2:10): invalid value for int64 field limit: "x"'],
    ['{"limit":1.5}', '(line 1:10): invalid value for int64 field limit: 1.5'],
    [
      '{"limit":9223372036854775808}',
      '(line 1:10): invalid value for int64 field limit: 9223372036854775808',
    ],
    ['{"serializable":"true"}', '(line 1:17): invalid value for bool field serializable: "true"'],
    ['[]', 'syntax error (line 1:1): unexpected token ['],
  ])('rejects %s', (text, problem) => {
    expect(range(text)).toEqual({ type: 'error', message: `proto:\u00a0${problem}` });
  });

  it('rejects two fields of the same oneof', () => {
    const text = '{"requests":1,"request_put":{},"request_range":{}}';
    const answer = messageFromProtoJson('etcdserverpb.RequestOp', text, true);
    expect(answer.type === 'error' && answer.message).toContain(
      '(line 1:32): error parsing "request_range", oneof etcdserverpb.RequestOp.request is already set',
    );
  });

  it('reports malformed JSON like the older gateway', () => {
    expect(range('junk')).toEqual(messageFromJson('etcdserverpb.RangeRequest', 'junk'));
  });
});
