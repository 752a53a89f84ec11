/** Runs a few incidents on real etcd. `npm run incidents` runs generated ones. */

import { describe, expect, it, type TestContext } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import type { Incident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import { judge, takeBaseline } from '#node/cli/diagnose/procedures/incidents/oracle.ts';
import { runIncident } from '#node/cli/diagnose/procedures/incidents/run-incident.ts';
import { addWithMistypedUrl, wipe } from '#node/cli/diagnose/procedures/testing/damage.ts';
import { HANG_MILLIS, LINUX } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { Site } from '#node/cli/diagnose/procedures/testing/site.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';

const ETCD = assertDefined(
  ETCD_RELEASES.find(({ version }) => version === '3.5.16'),
  'etcd 3.5',
);
const { program } = ETCD;

async function reserveSite(context: TestContext): Promise<Site> {
  skipIfMissing(context, LINUX, ETCD);
  const site = await Site.reserve();
  context.onTestFinished(() => site.stop());
  return site;
}

const USUAL = { members: [3, 2, 1], input: 'logs', laterWrites: 20 } as const;

/** No step in these has to time out, so the operator can wait as long as a busy machine needs. */
const INCIDENTS: Readonly<Record<string, Incident>> = {
  'an empty majority with the initial hash check': {
    ...USUAL,
    platform: 'systemd',
    faults: ['empty-majority-checked'],
  },
  'a learner with a mistyped URL': { ...USUAL, platform: 'compose', faults: ['mistyped-url'] },
  'a damaged WAL with authentication on': {
    ...USUAL,
    platform: 'unknown',
    faults: ['auth', 'wal-damaged'],
  },
};

describe.concurrent('following the advice', () => {
  it.for(Object.entries(INCIDENTS))('repairs %s', async ([, incident], context) => {
    const site = await reserveSite(context);
    const result = await runIncident(site, incident, { program, patienceMillis: HANG_MILLIS });
    expect(result.type, JSON.stringify(result)).toBe('repaired');
  });
});

describe.concurrent('the oracle', () => {
  const claims = { copies: [], hasPassedLastCheck: true, isOver: true };

  it('notices that a healthy cluster has lost its keys', async (context) => {
    const site = await reserveSite(context);
    await site.start({ platform: 'systemd', program, size: 1 });
    const before = await takeBaseline(site, []);
    await wipe(site.machine(1));
    await site.awaitHealth(site.machine(1));
    const { type, reason } = await judge(site, before, claims, HANG_MILLIS);
    expect([type, reason]).toEqual(['made worse', expect.stringContaining('keys are gone: apple')]);
  });

  it('notices a member that only appears to vote', async (context) => {
    const site = await reserveSite(context);
    await site.start({ platform: 'systemd', program });
    const [first, learner] = [site.machine(1), site.machine(3)];
    await addWithMistypedUrl(site, learner, first);
    const before = await takeBaseline(site, []);
    const id = (await site.members(first)).find((cells) => cells.at(-1) === 'true')?.[0];
    await site.etcdctl(first, `member update ${id} --peer-urls=${learner.peerUrl}`);
    await site.awaitHealth(learner);
    expect((await judge(site, before, claims, 10_000)).type).toBe('made worse');
  });
});
