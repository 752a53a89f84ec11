import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { utf8, type Bytes } from '#base/bytes.ts';
import { copyKeys } from '#runtime/remote/copy.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

for (const release of ETCD_RELEASES)
  describe(`copying a remote cluster: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('creates a scenario that puts the same keys and reports when the size limit is reached', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const reader = createRemoteReader(etcd.endpoints);
      let member = '';
      while (member === '')
        member =
          (await reader.look()).members.find(({ status }) => (status?.leader ?? '') !== '')?.id ??
          '';
      const put = (key: Bytes, value: Bytes) =>
        fetch(`${etcd.endpoints[0]}/v3/kv/put`, {
          method: 'POST',
          body: JSON.stringify({
            key: Buffer.from(key).toString('base64'),
            value: Buffer.from(value).toString('base64'),
          }),
        });
      for (let i = 0; i < 150; i++) await put(utf8(`a/${i}`), utf8(`it's ${i}`));
      await put(Uint8Array.of(0, 255), Uint8Array.of(10, 39, 0));
      const all = await copyKeys(reader, { type: 'copy', member, prefix: new Uint8Array(0) });
      expect(all).toMatchObject({ copied: 151, count: 151, error: undefined });
      const played = loadScenario(
        'copy.play',
        `${all.text}etcdctl get a/149\netcdctl get '' --prefix --limit=1 -w json\n`,
        PROGRAMS,
      );
      if (played.type === 'error') throw new Error(played.message);
      expect(played.printed).toContain("it's 149");
      expect(played.printed).toContain('"count":151');
      expect(played.printed).toContain(
        '"key":"AP8=","create_revision":2,"mod_revision":2,"version":1,"value":"CicA"',
      );

      expect(await copyKeys(reader, { type: 'copy', member, prefix: utf8('a/14') })).toMatchObject({
        copied: 11,
        count: 11,
      });
      for (const key of ['b/1', 'b/2', 'b/3']) await put(utf8(key), new Uint8Array(400_000));
      const some = await copyKeys(reader, { type: 'copy', member, prefix: utf8('b/') });
      expect(some).toMatchObject({ copied: 2, count: 3 });
      expect(loadScenario('copy.play', some.text, PROGRAMS)).toMatchObject({ type: 'ok' });
    });
  });
