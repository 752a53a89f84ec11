/**
 * The real etcd and etcdctl programs of this machine: named by `ETCD`, installed, or unpacked by `npm test -- --all`
 * (`tools/install/etcd.mjs`).
 */

import { spawnSync } from 'node:child_process';
import type { Prerequisite } from '#base/testing/skip.ts';

/** Tests run with each of these, and are skipped for one that is missing. */
const WANTED = ['3.4.23', '3.5.16'];
const UNPACKED = ['etcd-3.4.23', 'etcd-3.5.16'].map(
  (name) => `${process.cwd()}/node_modules/.cache/${name}/usr/bin/etcd`,
);
const SERVERS = [process.env['ETCD'] ?? [], 'etcd', UNPACKED].flat();

export interface Release extends Prerequisite {
  readonly version: string;
  /** Empty if it is missing. */
  readonly program: string;
  /** For the names of tests; it says why they are skipped. */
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

/** Those that were found come first, in the order of the places above. */
export const ETCD_RELEASES = releasesOf('etcd', SERVERS, '--version');
export const ETCDCTL_RELEASES = releasesOf(
  'etcdctl',
  SERVERS.map((server) => `${server}ctl`),
  'version',
);
