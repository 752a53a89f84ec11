/** The streams and blocked calls that a client has open when a fault starts. */

import { utf8 } from '#base/bytes.ts';
import type { WatchResponse } from '#etcd/api/gen/rpc.ts';
import {
  ElectionService,
  KVService,
  LeaseService,
  LockService,
  WatchService,
} from '#etcd/api/rpc.ts';
import { REQUIRE_LEADER } from '#node/differential/faults/client.ts';
import { watchRequest, type Fixture } from '#node/differential/faults/fixture.ts';
import type { Operator } from '#node/differential/faults/operator.ts';
import { Disturbance, eventually, required } from '#node/differential/faults/waits.ts';

/** The eventual outcomes of calls, by name. */
export type Outcomes = Readonly<Record<string, Promise<string>>>;

export interface Holds {
  /** Calls that get a response by the end of the episode, unless they fail. */
  readonly waiting: Outcomes;
  /** Streams and connections that stay open, unless they fail. */
  readonly idle: Outcomes;
}

const describeEvents = ({ events, canceled, cancelReason }: WatchResponse): string =>
  canceled ? `canceled: ${cancelReason}` : `version ${events.map(({ kv }) => kv?.version).join()}`;

/** Opens the calls on one member, and waits until the member is serving all of them. */
export async function hold(operator: Operator, member: number, fixture: Fixture): Promise<Holds> {
  const { key, lease, rival, election, expiring } = fixture;
  const prefix = `${fixture.prefix}/held-${member}`;
  const names = {
    lock: utf8(`${prefix}/a`),
    strict: utf8(`${prefix}/b`),
    campaign: utf8(`${prefix}/c`),
  };
  for (const name of Object.values(names))
    await operator.call(member, LockService.Lock, { name, lease: rival });

  const client = operator.connect(member);
  const watch = client.open(WatchService.Watch, watchRequest(key));
  const strictWatch = client.open(WatchService.Watch, watchRequest(key), REQUIRE_LEADER);
  const expiry = client.open(WatchService.Watch, watchRequest(expiring));
  const observer = client.open(ElectionService.Observe, { name: election });
  const keepAlive = client.open(LeaseService.LeaseKeepAlive, { ID: lease });
  const strictKeepAlive = client.open(LeaseService.LeaseKeepAlive, { ID: lease }, REQUIRE_LEADER);
  const opened = [watch, strictWatch, expiry, observer, keepAlive, strictKeepAlive].map((call) =>
    call.until(1),
  );
  const { promise: responded, resolve: onResponse } = Promise.withResolvers<void>();
  opened.push(responded);
  const holds = {
    waiting: {
      watch: client.responseOf(watch, describeEvents, 2),
      'watch that requires a leader': client.responseOf(strictWatch, describeEvents, 2),
      'watch of an expiring key': client.responseOf(expiry, describeEvents, 3),
      'election observer': client.responseOf(observer, undefined, 2),
      lock: client.observe(LockService.Lock, { name: names.lock, lease }),
      'lock that requires a leader': client.responseOf(
        client.open(LockService.Lock, { name: names.strict, lease }, REQUIRE_LEADER),
      ),
      campaign: client.observe(ElectionService.Campaign, { name: names.campaign, lease }),
    },
    idle: {
      connection: client.closed,
      'keep-alive': client.endingOf(keepAlive),
      'keep-alive that requires a leader': client.endingOf(strictKeepAlive),
      'gateway watch': client.http(
        '/v3/watch',
        { create_request: { key: btoa('idle') } },
        onResponse,
      ),
    },
  };
  await required('the streams to open', Promise.all(opened));
  await eventually(async () => {
    const range = { key: utf8(`${prefix}/`), rangeEnd: utf8(`${prefix}0`) };
    const { kvs } = await operator.call(member, KVService.Range, range);
    if (kvs.length < 2 * Object.keys(names).length) throw new Disturbance('a lock has no waiter');
  });
  return holds;
}
