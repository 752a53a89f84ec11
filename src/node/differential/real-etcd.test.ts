import { isAbsolute, relative } from 'node:path';
import { expect, it } from 'vitest';
import { gatewayOfEtcd } from '#node/differential/real-etcd.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const program = ETCD_RELEASES.find((release) => isAbsolute(release.program))?.program ?? '';

it('starts an etcd binary given by a relative path', async (context) => {
  skipIfMissing(context, {
    isMissing: program === '',
    skipReason: 'no etcd at an absolute path (set ETCD to one)',
  });
  expect(await gatewayOfEtcd(relative('.', program))).toEqual(await gatewayOfEtcd(program));
});
