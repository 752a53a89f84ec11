import { describe, expect, it } from 'vitest';
import { leaseId, simTime } from '#base/brand.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { encodeDeferred, writeDeferred } from '#base/deferred-bytes.ts';
import { finish } from '#base/work.ts';
import { LEASE_TTL_MAX_SECONDS, Lessor, REVOKE_RETRY_MICROS } from '#etcd/lease/lessor.ts';

const SECOND = 1_000_000;
const at = (seconds: number) => simTime(seconds * SECOND);
const A = leaseId(10n);
const B = leaseId(20n);

describe('Lessor', () => {
  it('raises a TTL to 1.5 election timeouts and rejects invalid grants', () => {
    const lessor = new Lessor(SECOND);
    for (const [i, ttl] of [-1n, 0n, 1n].entries())
      expect(lessor.grant(leaseId(BigInt(i + 1)), ttl, at(0))).toEqual({ ok: true, ttl: 2n });
    expect(lessor.grant(leaseId(1n), 5n, at(0))).toEqual({ ok: false, error: 'exists' });
    expect(lessor.grant(A, LEASE_TTL_MAX_SECONDS + 1n, at(0))).toEqual({
      ok: false,
      error: 'ttl-too-large',
    });
    expect(lessor.grant(leaseId(0n), 5n, at(0))).toEqual({ ok: false, error: 'not-found' });
  });

  it('expires nothing unless it is primary', () => {
    const lessor = new Lessor(SECOND);
    lessor.grant(A, 5n, at(0));
    expect(lessor.takeExpired(at(100))).toEqual([]);
    expect(lessor.renew(A, at(1))).toBeUndefined();
    lessor.promote(at(100), SECOND);
    expect(lessor.takeExpired(at(105))).toEqual([]);
    expect(lessor.takeExpired(at(106))).toEqual([A]);
    lessor.demote();
    expect(lessor.takeExpired(at(200))).toEqual([]);
  });

  it('reports an expired lease once, and again after the retry interval', () => {
    const lessor = new Lessor(SECOND);
    lessor.promote(at(0), 0);
    lessor.grant(A, 2n, at(0));
    expect(lessor.takeExpired(at(2))).toEqual([A]);
    expect(lessor.takeExpired(at(3))).toEqual([]);
    expect(lessor.takeExpired(simTime(2 * SECOND + REVOKE_RETRY_MICROS))).toEqual([A]);
  });

  it('renews a lease to its full TTL unless it has expired', () => {
    const lessor = new Lessor(SECOND);
    lessor.promote(at(0), 0);
    lessor.grant(A, 4n, at(0));
    expect(lessor.renew(A, at(3))).toBe(4n);
    expect(lessor.takeExpired(at(6))).toEqual([]);
    expect(lessor.renew(A, at(7))).toBeUndefined();
    expect(lessor.renew(B, at(7))).toBeUndefined();
  });

  it("returns a revoked lease's keys sorted and deduplicated", () => {
    const lessor = new Lessor(SECOND);
    lessor.grant(A, 4n, at(0));
    for (const key of ['b', 'a', 'c', 'a']) lessor.attach(A, utf8(key));
    lessor.detach(A, utf8('c'));
    expect(lessor.revoke(A)?.map(fromUtf8)).toEqual(['a', 'b']);
    expect(lessor.revoke(A)).toBeUndefined();
  });

  it('lists leases in expiration order', () => {
    const lessor = new Lessor(SECOND);
    lessor.promote(at(0), 0);
    lessor.grant(A, 9n, at(0));
    lessor.grant(B, 3n, at(0));
    expect(lessor.list().map(({ id }) => id)).toEqual([B, A]);
  });

  it('captures the keys that a lease has at that moment', () => {
    const lessor = new Lessor(SECOND);
    const captures = [
      () => lessor.grant(A, 9n, at(0)),
      () => lessor.attach(A, utf8('bb')),
      () => lessor.attach(A, utf8('a')),
      () => lessor.attach(A, utf8('a')),
      () => lessor.detach(A, utf8('missing')),
      () => lessor.detach(A, utf8('bb')),
      () => lessor.revoke(A),
    ].map((change) => {
      change();
      return lessor.capture('replicated');
    });
    const keys = captures.map((capture) =>
      finish(Lessor.restore(new Reader(encodeDeferred(capture)), SECOND))
        .get(A)
        ?.keys.map(fromUtf8)
        .join(),
    );
    expect(keys).toEqual(['', 'bb', 'a,bb', 'a,bb', 'a,bb', 'a', undefined]);
  });

  it('saves expiration times in checkpoints but not in replicated state', () => {
    const lessor = new Lessor(SECOND);
    lessor.promote(at(0), 0);
    lessor.grant(B, 3n, at(0));
    lessor.grant(A, 9n, at(0));
    lessor.attach(A, utf8('k'));
    const copy = (what: 'replicated' | 'all'): Lessor => {
      const w = new Writer();
      writeDeferred(w, lessor.capture(what));
      return finish(Lessor.restore(new Reader(w.finish()), SECOND));
    };
    expect(copy('all').list()).toEqual(lessor.list());
    expect(copy('all').takeExpired(at(3))).toEqual([B]);
    expect(copy('replicated').isPrimary).toBe(false);
    expect(
      copy('replicated')
        .list()
        .map(({ id, expiresAt, keys }) => [id, expiresAt, keys.length]),
    ).toEqual([
      [A, undefined, 1],
      [B, undefined, 0],
    ]);
  });
});
