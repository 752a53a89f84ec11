import { describe, expect, it } from 'vitest';
import { Permission_Type, type Permission } from '#etcd/api/gen/auth.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { AuthStore, ANONYMOUS, passwordHash, ROOT } from '#etcd/auth/auth-store.ts';
import { isCovered } from '#etcd/auth/permission.ts';
import { SimpleTokenStore, TOKEN_TTL_MICROS } from '#etcd/auth/tokens.ts';
import { simTime } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';

const permission = (
  key: string,
  rangeEnd: string,
  permType: Permission_Type = Permission_Type.READ,
): Permission => ({
  permType,
  key: utf8(key),
  rangeEnd: utf8(rangeEnd),
});

describe('permissions', () => {
  it.each([
    ['one key', [permission('a', '')], 'a', '', true],
    ['another key', [permission('a', '')], 'b', '', false],
    ['a key in an interval', [permission('a', 'c')], 'b', '', true],
    ['the end is outside', [permission('a', 'c')], 'c', '', false],
    ['two intervals that touch', [permission('a', 'c'), permission('c', 'e')], 'b', 'd', true],
    ['a hole between two intervals', [permission('a', 'c'), permission('d', 'e')], 'b', 'e', false],
    ['everything from a key on', [permission('a', '\0')], 'b', '\0', true],
    ['more than an interval', [permission('a', 'c')], 'a', '\0', false],
    ['only writing', [permission('a', '', Permission_Type.WRITE)], 'a', '', false],
  ])('%s', (_name, granted, key, end, expected) => {
    expect(isCovered(granted, 'read', utf8(key), utf8(end))).toBe(expected);
  });

  it('grant nothing from the empty key, because etcd sorts an empty bound after all keys', () => {
    const granted = [permission('', '\0')];
    expect(isCovered(granted, 'read', utf8('ab'), EMPTY_BYTES)).toBe(false);
    expect(isCovered(granted, 'read', utf8('a'), utf8('b'))).toBe(false);
    expect(isCovered([permission('\0', '\0')], 'read', utf8('ab'), EMPTY_BYTES)).toBe(true);
  });

  it.each([
    ['foo3', 'foo1', true],
    ['foo3', 'foo3', true],
    ['foo3', 'a', true],
    ['fop', 'foo', false],
    ['zoo', 'zoo', false],
  ])(
    'compare the reversed or empty range %j to %j by its bounds, like 3.4.23',
    (key, end, expected) => {
      expect(isCovered([permission('foo', 'fop')], 'read', utf8(key), utf8(end))).toBe(expected);
    },
  );
});

function enabled(): AuthStore {
  const store = new AuthStore();
  store.addUser(ROOT, passwordHash(ROOT, 'r'), false);
  store.addUser('alice', passwordHash('alice', 'a'), false);
  store.addRole('reader');
  store.grantPermission('reader', permission('foo', ''));
  store.grantRole('alice', 'reader');
  store.grantRole(ROOT, ROOT);
  store.enable();
  return store;
}

describe('AuthStore', () => {
  it('can be enabled only when the root user has the root role', () => {
    const store = new AuthStore();
    expect(store.enable()).toBe(ERRORS.RootUserNotExist);
    store.addUser(ROOT, '', false);
    expect(store.enable()).toBe(ERRORS.RootRoleNotExist);
    store.grantRole(ROOT, ROOT);
    expect(store.enable()).toBeUndefined();
    expect(store.deleteUser(ROOT)).toBe(ERRORS.InvalidAuthMgmt);
    expect(store.revokeRole(ROOT, ROOT)).toBe(ERRORS.InvalidAuthMgmt);
  });

  it('authorizes users by role and rejects an old auth revision', () => {
    const store = enabled();
    const alice = { username: 'alice', revision: store.revision };
    expect(store.refuse(alice, 'read', utf8('foo'), EMPTY_BYTES)).toBeUndefined();
    expect(store.refuse(alice, 'write', utf8('foo'), EMPTY_BYTES)).toBe(ERRORS.PermissionDenied);
    expect(store.refuse(ANONYMOUS, 'read', utf8('foo'), EMPTY_BYTES)).toBe(ERRORS.UserEmpty);
    expect(store.checkAdmin(alice)).toBe(ERRORS.PermissionDenied);
    store.addRole('other');
    expect(store.refuse(alice, 'read', utf8('foo'), EMPTY_BYTES)).toBe(ERRORS.AuthOldRevision);
  });

  it('removes a deleted role from its users and rejects wrong passwords', () => {
    const store = enabled();
    store.deleteRole('reader');
    expect(store.rolesOf('alice')).toEqual([]);
    expect(store.checkPassword('alice', 'a')).toBeUndefined();
    expect(store.checkPassword('alice', 'b')).toBe(ERRORS.AuthFailed);
  });

  it('round-trips through save and restore', () => {
    const bytes = (store: AuthStore): Uint8Array => {
      const w = new Writer(256);
      store.save(w);
      return w.finish();
    };
    const before = bytes(enabled());
    expect(bytes(AuthStore.restore(new Reader(before)))).toEqual(before);
  });
});

describe('tokens', () => {
  it('expire only after going unused for the TTL', () => {
    const tokens = new SimpleTokenStore();
    tokens.issue('t.1', 'alice', simTime(0));
    expect(tokens.use('t.1', simTime(TOKEN_TTL_MICROS - 1))).toBe('alice');
    expect(tokens.use('t.1', simTime(2 * TOKEN_TTL_MICROS - 2))).toBe('alice');
    expect(tokens.use('t.1', simTime(4 * TOKEN_TTL_MICROS))).toBeUndefined();
    expect(tokens.use('x.1', simTime(0))).toBeUndefined();
  });
});

describe('a user without a password', () => {
  it('stays passwordless after a password change (3.4.23; differential seed 90478)', () => {
    const store = new AuthStore();
    store.addUser('bob', '', true);
    expect(store.changePassword('bob', passwordHash('bob', 'x'))).toBeUndefined();
    store.addUser(ROOT, passwordHash(ROOT, 'r'), false);
    store.addRole(ROOT);
    store.grantRole(ROOT, ROOT);
    expect(store.enable()).toBeUndefined();
    expect(store.checkPassword('bob', 'x')?.message).toContain(
      'password was given for no password user',
    );
  });
});
