/** Runs the commands for a static pod's manifest, which an earlier procedure may have parked. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';

import { STEPS } from '#analysis/findings/procedures/steps.ts';
import { everyProcedure } from '#analysis/findings/testing/every-procedure.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { LINUX } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const [LIVE, PARKED] = ['etc/kubernetes/manifests/etcd.yaml', 'etc/kubernetes/etcd.yaml'];
const [CURRENT, OUTDATED] = ['- --name=current\n', '- --name=outdated\n'];

/** Runs a command in a folder with the given files, and returns the manifests that it leaves. */
function run(command: string, files: Readonly<Record<string, string>>) {
  const cwd = mkdtempSync(join(tmpdir(), 'manifest-'));
  onTestFinished(() => cleanUp(cwd));
  mkdirSync(join(cwd, dirname(LIVE)), { recursive: true });
  for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
  const relative = command.replaceAll(' /etc/', ' etc/');
  const { status, stdout, stderr } = spawnSync('sh', ['-c', relative], { cwd, encoding: 'utf8' });
  const left = [LIVE, PARKED]
    .filter((path) => existsSync(join(cwd, path)))
    .map((path) => [path, readFileSync(join(cwd, path), 'utf8')]);
  return { status, output: stdout + stderr, left };
}

describe('the manifest', () => {
  beforeEach((context) => skipIfMissing(context, LINUX));

  it.each([
    ['in place', { [LIVE]: CURRENT }],
    ['parked', { [PARKED]: CURRENT }],
  ])('is read, parked and put back when it is %s', (_, files) => {
    expect(run(STEPS.findInManifest.command, files)).toMatchObject({ status: 0, output: CURRENT });
    expect(run(STEPS.stopPod.command, files)).toMatchObject({
      status: 0,
      left: [[PARKED, CURRENT]],
    });
    expect(run(STEPS.startPod.command, files)).toMatchObject({
      status: 0,
      left: [[LIVE, CURRENT]],
    });
  });

  it('takes precedence over an old copy in the parking place', () => {
    const files = { [LIVE]: CURRENT, [PARKED]: OUTDATED };
    expect(run(STEPS.findInManifest.command, files).output).toBe(CURRENT);
    expect(run(STEPS.stopPod.command, files).left).toEqual([[PARKED, CURRENT]]);
  });

  it.each(['findInManifest', 'stopPod', 'startPod'] as const)('must exist for %s', (id) => {
    expect(run(STEPS[id].command, {}).status).toBeGreaterThan(0);
  });
});

it('edits the manifest only while it is parked', () => {
  const outlines = everyProcedure(englishAdvice, ['kubeadm'])
    .map(({ procedure }) => procedure.steps.map(({ id }) => id).filter((id) => id.endsWith('Pod')))
    .filter((ids) => ids.includes('configurePod'));
  for (const ids of nonEmpty(outlines, 'procedures'))
    expect(ids).toEqual(['stopPod', 'configurePod', 'startPod']);
});
