import { expect, it } from 'vitest';
import { ResponseBuffer, timedOut, type GatewayResult } from '#runtime/remote/gateway.ts';
import { readLeases } from '#runtime/remote/read-leases.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

it.each(['localhost', 'LOCALHOST', '[::1]', '127.0.0.1'])(
  'matches a dead member that advertises %s to its endpoint',
  async (host) => {
    const [alive, dead] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];
    const members = [1, 2].map((n) => ({
      ID: String(n),
      name: `m${n}`,
      clientURLs: [`http://${host}:${n}`],
    }));
    const reader = new RemoteClusterReader([alive, dead], ({ url }) =>
      Promise.resolve(
        url === dead
          ? { type: 'trouble', kind: 'refused', detail: '' }
          : {
              type: 'ok',
              text: JSON.stringify({
                header: { cluster_id: '9', member_id: '1' },
                version: '3.5.16',
                members,
              }),
            },
      ),
    );
    expect((await reader.look()).members.map(({ endpoints }) => endpoints)).toEqual([
      [alive],
      [dead],
    ]);
  },
);

const [ONE, TWO] = ['https://a:1', 'https://b:2'];
const DENIED: GatewayResult = {
  type: 'trouble',
  kind: 'said',
  detail: 'etcdserver: permission denied',
};
const ok = (body: object): GatewayResult => ({ type: 'ok', text: JSON.stringify(body) });

/** A reader of two healthy members. `override` replaces single responses. */
function readerWith(
  override: (url: string, path: string) => GatewayResult | Promise<GatewayResult> | undefined,
): RemoteClusterReader {
  const members = ['1', '2', '3'].map((ID) => ({ ID, name: `m${ID}` }));
  return new RemoteClusterReader([ONE, TWO], ({ url, path }) => {
    const header = { cluster_id: '9', member_id: url === ONE ? '1' : '2' };
    return Promise.resolve(override(url, path) ?? ok({ header, version: '3.5.16', members }));
  });
}

it('asks the next member for the member list, and keeps the last list if none provides it', async () => {
  const denying = [ONE];
  const reader = readerWith((url, path) =>
    path.endsWith('/member/list') && denying.includes(url) ? DENIED : undefined,
  );
  const complete = await reader.look();
  expect(complete.members).toHaveLength(3);
  expect(complete.memberListError).toBeUndefined();
  denying.push(TWO);
  expect(await reader.look()).toEqual({ ...complete, memberListError: DENIED.detail });
});

it('does not wait for an endpoint that timed out in the previous poll', async () => {
  let response: GatewayResult | Promise<GatewayResult> | undefined;
  const reader = readerWith((url) => (url === TWO ? response : undefined));
  await reader.look();
  response = timedOut(1);
  const first = await reader.look();
  response = new Promise(() => undefined);
  expect(await reader.look()).toEqual(first);
  expect([...(await reader.metrics()).keys()]).toEqual(['1']);
});

it('never reads from a different cluster that has the same member id', async () => {
  const foreign = ok({ header: { cluster_id: '8', member_id: '2' }, version: '3.5.16' });
  const reader = readerWith((url) => (url === TWO ? foreign : undefined));
  expect((await reader.look()).endpoints[1]).toMatchObject({
    id: '',
    trouble: { kind: 'other-cluster' },
  });
  expect(await reader.ask('2', '/v3/kv/range', {})).toMatchObject({ type: 'trouble' });
});

it('reports why leases are missing', async () => {
  const reader = readerWith((_url, path) => {
    if (path.endsWith('/leases')) return ok({ leases: [{ ID: '1' }] });
    return path.endsWith('/timetolive') ? DENIED : undefined;
  });
  await reader.look();
  expect(await readLeases(reader, { type: 'leases', member: '1' })).toMatchObject({
    count: 1,
    error: DENIED.detail,
  });
});

it('quotes an unknown HTTP error instead of blaming the gateway', async () => {
  const body = new ResponseBuffer(undefined);
  body.add('no healthy upstream');
  const reader = readerWith((_url, path) =>
    path === '/version' ? ok({ etcdserver: '3.5.16' }) : body.answer(503),
  );
  expect((await reader.look()).endpoints[0]?.trouble).toEqual({
    kind: 'failed',
    detail: 'HTTP 503 no healthy upstream',
  });
});

it('recognizes a gateway that a browser cannot read although /version answers', async () => {
  const blocked: GatewayResult = { type: 'trouble', kind: 'no-answer', detail: 'Failed to fetch' };
  const reader = readerWith((url, path) =>
    url === ONE && path === '/version' ? ok({ etcdserver: '3.5.16' }) : blocked,
  );
  expect((await reader.look()).endpoints.map(({ trouble }) => trouble?.kind)).toEqual([
    'gateway-blocked',
    'no-answer',
  ]);
});

it.each(['memberID:2 alarm:NOSPACE ', 'memberID:2 alarm:NOSPACE', 'memberID:2  alarm:NOSPACE'])(
  'assigns the alarm %j to its member',
  async (line) => {
    const header = { cluster_id: '9', member_id: '1' };
    const reader = readerWith((url, path) =>
      url === ONE && path.endsWith('/status')
        ? ok({ header, version: '3.7.1', errors: [line] })
        : undefined,
    );
    const { members, orphanedAlarms } = await reader.look();
    expect(members.map(({ alarms }) => alarms)).toEqual([[], ['NOSPACE'], []]);
    expect(orphanedAlarms).toBeUndefined();
  },
);
