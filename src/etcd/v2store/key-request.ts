/**
 * Parses `/v2/keys` requests (parseKeyRequest in etcdserver/api/v2http/client.go), validating
 * fields in the same order as etcd.
 */

import { v2Error, V2Code, type V2Error } from '#etcd/v2store/error.ts';
import type { Form } from '#etcd/v2store/form.ts';
import { cleanKey, segmentsOf } from '#etcd/v2store/key-path.ts';
import { parseBool } from '#base/text/go-bool.ts';

/** Unlike etcd, deeper paths are rejected, because a listing's size is quadratic in the depth. */
const DEPTH_MAX = 1000;

export interface KeyRequest {
  readonly method: string;
  /** Clean path, without the store prefix. */
  readonly key: string;
  readonly value: string;
  readonly dir: boolean;
  readonly prevValue: string;
  readonly prevIndex: bigint;
  readonly prevExist: boolean | undefined;
  /** TTL in seconds, if any. */
  readonly ttl: bigint | undefined;
  readonly wait: boolean;
  readonly waitIndex: bigint;
  readonly recursive: boolean;
  readonly sorted: boolean;
  readonly quorum: boolean;
  readonly stream: boolean;
  readonly refresh: boolean | undefined;
  readonly noValueOnSuccess: boolean;
}

export type KeyRequestResult =
  | { readonly ok: true; readonly request: KeyRequest }
  | { readonly ok: false; readonly error: V2Error };

const UINT64_MAX = 2n ** 64n - 1n;

/** Parses like Go's 64-bit strconv.ParseUint. Returns undefined for invalid input. */
function parseUint(text: string): bigint | undefined {
  if (!/^\d+$/.test(text)) return undefined;
  const digits = text.replace(/^0+(?=\d)/, '');
  if (digits.length > 20) return undefined;
  const value = BigInt(digits);
  return value > UINT64_MAX ? undefined : value;
}

class Fields {
  readonly #form: Form;
  /** The first validation error. */
  error: V2Error | undefined;

  constructor(form: Form) {
    this.#form = form;
  }

  has(name: string): boolean {
    return this.#form.has(name);
  }

  text(name: string): string {
    return this.#form.get(name)?.[0] ?? '';
  }

  fail(code: V2Code, cause: string): void {
    this.error ??= v2Error(code, cause);
  }

  index(name: string): bigint {
    const value = this.has(name) ? parseUint(this.text(name)) : 0n;
    if (value === undefined) this.fail(V2Code.IndexNotANumber, `invalid value for "${name}"`);
    return value ?? 0n;
  }

  flag(name: string): boolean {
    return this.optionalFlag(name, `"${name}"`) ?? false;
  }

  /** @param shown the field name as it appears in the error */
  optionalFlag(name: string, shown: string): boolean | undefined {
    if (!this.has(name)) return undefined;
    const value = parseBool(this.text(name));
    if (value === undefined) this.fail(V2Code.InvalidField, `invalid value for ${shown}`);
    return value;
  }
}

/**
 * Validates a form and builds the request.
 * @param path the decoded path after `/v2/keys`
 */
export function parseKeyRequest(method: string, path: string, form: Form): KeyRequestResult {
  const fields = new Fields(form);
  const key = cleanKey(path);
  if (segmentsOf(key).length > DEPTH_MAX)
    fields.fail(V2Code.InvalidForm, `the key is deeper than ${DEPTH_MAX} levels`);
  const prevIndex = fields.index('prevIndex');
  const waitIndex = fields.index('waitIndex');
  const recursive = fields.flag('recursive');
  const sorted = fields.flag('sorted');
  const wait = fields.flag('wait');
  const dir = fields.flag('dir');
  const quorum = fields.flag('quorum');
  const stream = fields.flag('stream');
  if (wait && method !== 'GET')
    fields.fail(V2Code.InvalidField, '"wait" can only be used with GET requests');
  const prevValue = fields.text('prevValue');
  if (fields.has('prevValue') && prevValue === '')
    fields.fail(V2Code.PrevValueRequired, '"prevValue" cannot be empty');
  const noValueOnSuccess = fields.flag('noValueOnSuccess');
  const ttl = fields.text('ttl') === '' ? undefined : parseUint(fields.text('ttl'));
  if (fields.text('ttl') !== '' && ttl === undefined)
    fields.fail(V2Code.TtlNotANumber, 'invalid value for "ttl"');
  const prevExist = fields.optionalFlag('prevExist', 'prevExist');
  const refresh = fields.optionalFlag('refresh', 'refresh');
  const value = fields.text('value');
  if (refresh === true && value !== '')
    fields.fail(V2Code.RefreshValue, 'A value was provided on a refresh');
  if (refresh === true && ttl === undefined)
    fields.fail(V2Code.RefreshTtlRequired, 'No TTL value set');
  if (fields.error !== undefined) return { ok: false, error: fields.error };
  const switches = { dir, wait, recursive, sorted, quorum, stream, refresh, noValueOnSuccess };
  return {
    ok: true,
    request: { method, key, value, prevValue, prevIndex, prevExist, ttl, waitIndex, ...switches },
  };
}
