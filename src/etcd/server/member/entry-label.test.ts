import { expect, it } from 'vitest';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { describeEntry } from '#etcd/server/member/entry-label.ts';
import { utf8 } from '#base/bytes.ts';

it.each([
  ['foo', 'foo=running'],
  ['a\x01b', 'a\ufffdb=running'],
  ['/registry/pods/default/web-1', '/registry…/default/web-1=running'],
  [`/${'键'.repeat(60)}/😀`, `/${'键'.repeat(8)}…${'键'.repeat(12)}/😀=running`],
])("a put's label keeps the end of a long key: %s", (key, label) => {
  const data = InternalRaftRequest.encode(
    InternalRaftRequest.create({
      put: PutRequest.create({ key: utf8(key), value: utf8('running') }),
    }),
  ).finish();
  expect(describeEntry({ type: 'EntryNormal', data }, () => '').label).toBe(label);
});

it.each([
  [{ clusterVersionSet: { ver: '3.7.0' } }, 'version 3.7.0'],
  [
    { clusterMemberAttrSet: { memberID: 1n, memberAttributes: { name: 'a', clientUrls: [] } } },
    'publish a',
  ],
  [{ downgradeInfoSet: { enabled: true, ver: '3.6.0' } }, 'downgrade 3.6.0'],
  [{ downgradeInfoSet: { enabled: false, ver: '' } }, 'downgrade off'],
])('labels a v3 request about the cluster: %#', (request, label) => {
  const data = InternalRaftRequest.encode(InternalRaftRequest.create(request)).finish();
  expect(describeEntry({ type: 'EntryNormal', data }, () => '')).toEqual({
    kind: 'cluster',
    label,
  });
});
