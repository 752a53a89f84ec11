/** etcd members with in-memory disks, for the in-process host. */

import type { MemberConfig, StartInfo } from '#etcd/server/contract/step.ts';
import { Member } from '#etcd/server/member/member.ts';
import { InProcessHost, type MemberKind } from '#sim/hosts/in-process-host.ts';
import { damageDisk } from '#etcd/wal/damage.ts';
import { readDurableState } from '#etcd/wal/durable-state.ts';
import { replaceFolder } from '#etcd/wal/folder-disk.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';

export const ETCD_KIND: MemberKind<Member, MemoryDisk> = {
  newDisk: () => new MemoryDisk(),
  saveDisk: (disk, blocks) => disk.save(blocks),
  restoreDisk: (bytes, blocks) => MemoryDisk.restore(bytes, blocks),
  losePower: (disk, keepBytes) => disk.losePower(keepBytes),
  closeProcess: (disk) => disk.settle(),
  damage: damageDisk,
  putFiles: replaceFolder,
  readFiles: (disk, folder, name) =>
    name === undefined
      ? disk
          .list()
          .filter((path) => path.startsWith(`${folder}wal/`) || path.startsWith(`${folder}snap/`))
          .map((path) => ({ name: path.slice(folder.length), bytes: disk.size(path) ?? 0 }))
      : disk.read(folder + name)?.slice(),
  readDurable: readDurableState,
  start: (config: MemberConfig, info: StartInfo, disk) => {
    const { member, output } = Member.start(config, info, disk);
    return { machine: member, output };
  },
  restore: (config, info, disk, state, blocks) => Member.restore(config, info, disk, state, blocks),
};

/** Creates an in-process host for etcd members. */
export const createEtcdHost = (): InProcessHost<Member, MemoryDisk> => new InProcessHost(ETCD_KIND);
