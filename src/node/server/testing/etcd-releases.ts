/**
 * Finds the real etcd and etcdctl binaries on this machine: from `ETCD`, on the PATH, or unpacked
 * by `npm test -- --all` (`tools/install/etcd.mjs`).
 */

import { spawnSync } from 'node:child_process';
import type { Prerequisite } from '#base/testing/skip.ts';

/** Tests run against each of these versions and skip any that are missing. */
const WANTED = ['3.4.23', '3.5.16'];
const UNPACKED = ['etcd-3.4.23', 'etcd-3.5.16'].map(
  (name) => `${process.cwd()}/node_modules/.cache/${name}/usr/bin/etcd`,
);
const SERVERS = [process.env['ETCD'] ?? [], 'etcd', UNPACKED].flat();

export interface Release extends Prerequisite {
  readonly version: string;
  /** Path of the binary, or empty if it is missing. */
  readonly program: string;
  /** Label for test titles. Includes the reason if the tests are skipped. */
  readonly title: string;
}

function releasesOf(
  name: string,
  programs: readonly string[],
  versionArgument: string,
): readonly Release[] {
  const found = programs.flatMap((program) => {
    const { stdout } = spawnSync(program, [versionArgument], {
      env: { PATH: process.env['PATH'] },
    });
    const version = /version: (\S+)/i.exec(String(stdout))?.[1];
    return version === undefined ? [] : [{ version, program }];
  });
  return [...new Set([...found.map(({ version }) => version), ...WANTED])].map((version) => {
    const program = found.find((each) => each.version === version)?.program ?? '';
    const isMissing = program === '';
    const title = `${name} ${version}${isMissing ? ' (not on this machine)' : ''}`;
    return {
      version,
      program,
      isMissing,
      title,
      skipReason: `${name} ${version} is not installed`,
    };
  });
}

/** Available releases come first, in the search order above. */
export const ETCD_RELEASES = releasesOf('etcd', SERVERS, '--version');
export const ETCDCTL_RELEASES = releasesOf(
  'etcdctl',
  SERVERS.map((server) => `${server}ctl`),
  'version',
);
