/** Runs a few incidents on real etcd. `npm run incidents` runs generated ones. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import { describe, expect, it, type TestContext } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { errorMessage } from '#base/error-message.ts';
import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import type { Incident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import { judge, takeBaseline } from '#node/cli/diagnose/procedures/incidents/oracle.ts';
import { runIncident } from '#node/cli/diagnose/procedures/incidents/run-incident.ts';
import { addWithMistypedUrl, wipe } from '#node/cli/diagnose/procedures/testing/damage.ts';
import { eventually, HANG_MILLIS, LINUX } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { Site } from '#node/cli/diagnose/procedures/testing/site.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';

const ETCD = assertDefined(
  ETCD_RELEASES.find(({ version }) => version === '3.5.16'),
  'etcd 3.5',
);
const { program } = ETCD;

/** Half of the test timeout, which would report nothing about the incident. */
const INCIDENT_MILLIS = 300_000;

async function reserveSite(context: TestContext): Promise<Site> {
  skipIfMissing(context, LINUX, ETCD);
  const site = await Site.reserve();
  context.onTestFinished(() => site.stop());
  return site;
}

const USUAL = {
  members: [3, 2, 1],
  input: 'logs',
  faults: [],
  data: ['current', 'current', 'current'],
  laterWrites: 0,
  isCompacted: false,
  hasHashCheck: false,
  hasRaftSnapshot: false,
  isExternal: false,
} as const;

const FORCED: Incident = {
  ...USUAL,
  platform: 'unknown',
  data: ['older-forced', 'current', 'current'],
};

/** No step in these has to time out, so the operator can wait as long as a busy machine needs. */
const INCIDENTS: Readonly<Record<string, Incident>> = {
  'a stale member with a leftover --force-new-cluster': FORCED,
  'a restored majority that has passed the old revision': {
    ...USUAL,
    platform: 'systemd',
    data: ['current', 'restored', 'restored'],
    laterWrites: 7,
    hasHashCheck: true,
    hasRaftSnapshot: true,
  },
  'a learner with a mistyped URL, with authentication on': {
    ...USUAL,
    platform: 'compose',
    faults: ['auth', 'mistyped-url'],
  },
};

describe.concurrent('following the advice', () => {
  it.for(sampleOutsideCi(3, Object.entries(INCIDENTS)))(
    'repairs %s',
    async ([, incident], context) => {
      const site = await reserveSite(context);
      const { details, ...result } = await runIncident(site, incident, {
        program,
        patienceMillis: HANG_MILLIS,
        signal: AbortSignal.timeout(INCIDENT_MILLIS),
      });
      // After later writes there are two histories, and one of them must be given up.
      expect(result, `${JSON.stringify(result)}\n${details}`).toMatchObject({
        type: incident.laterWrites > 0 ? 'disclosed loss' : 'repaired',
        disclosed: { unknown: [] },
      });
    },
  );
});

describe.concurrent('the harness', () => {
  it('kills a member that does not exit after SIGTERM', async (context) => {
    const site = await reserveSite(context);
    await site.start({ platform: 'systemd', program, size: 1 });
    const only = site.machine(1);
    const { stdout } = await only.shell('pgrep -ax etcd');
    // A paused process stands in for a deadlocked one, since only SIGKILL ends either.
    process.kill(Number.parseInt(stdout, 10), 'SIGSTOP');
    only.setEnabled(false);
    await only.supervise();
    expect(only.isRunning).toBe(false);
  });

  it('reports a stuck incident, and leaves no process behind', async (context) => {
    const site = await reserveSite(context);
    const pidFile = join(site.folder, 'stuck.pid');
    const hang = `#!/bin/sh\nsleep 900 &\necho $! >pid && mv pid ${pidFile}\nwait\n`;
    const deadline = new AbortController();
    const failure = runIncident(site, FORCED, {
      program,
      patienceMillis: HANG_MILLIS,
      signal: deadline.signal,
      inspect: ({ machines }) => {
        for (const { root } of machines) writeFileSync(join(root, 'bin/pgrep'), hang);
      },
    }).then(({ type }) => type, errorMessage);
    const pid = await eventually(
      () => 'the command that hangs',
      () => (existsSync(pidFile) ? readFileSync(pidFile, 'utf8').trim() : undefined),
    );
    deadline.abort(new Error('time is up'));

    const message = await failure;
    expect(message).toContain('the incident did not finish: time is up');
    expect(message).toMatch(/^## Diagnosis of logs$[^]*^\S+ cp\d\$ etcdctl /m);
    expect(message).toMatch(/^# Still running: cp\d\$ pgrep/m);
    for (const { name } of site.machines)
      expect(message).toMatch(new RegExp(`^## Last lines of ${name}, .*\\n\\{"level"`, 'm'));

    await site.stop();
    expect(site.machines.filter((one) => one.isRunning)).toEqual([]);
    // The command line of a process that has exited is empty until it is reaped, and then missing.
    expect(await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')).toBe('');
    await expect(site.supervise()).rejects.toThrow('has been destroyed');
  });
});

describe.concurrent('the oracle', () => {
  const claims = { copies: [], disclosures: [], hasPassedLastCheck: true, isOver: true };

  it('accepts lost keys only with a disclosure about their member and a copy', async (context) => {
    const site = await reserveSite(context);
    await site.start({ platform: 'systemd', program, size: 1 });
    const before = await takeBaseline(site, []);
    const copy = `${site.folder}/copy.db`;
    await site.etcdctl(site.machine(1), `snapshot save ${copy}`);
    await wipe(site.machine(1));
    await site.awaitHealth(site.machine(1));
    const verdict = (machine: string, copies: string[]) =>
      judge(
        site,
        before,
        { ...claims, copies, disclosures: [{ machine, result: 'unknown' }] },
        HANG_MILLIS,
      );
    expect(await verdict('cp2', [copy])).toMatchObject({
      type: 'made worse',
      reason: expect.stringContaining('keys are gone: apple'),
    });
    expect(await verdict('cp1', [])).toMatchObject({
      type: 'made worse',
      reason: expect.stringContaining('no usable copy has apple'),
    });
    expect(await verdict('cp1', [copy])).toMatchObject({
      type: 'disclosed loss',
      disclosed: { differs: [], unknown: [...site.acknowledged] },
    });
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
