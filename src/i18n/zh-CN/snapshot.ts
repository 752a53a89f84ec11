/** 真实集群的快照文件，简体中文。 */

import type { SnapshotErrorKind } from '#protocol/data/snapshot.ts';
import type { SnapshotMessages } from '#i18n/en/snapshot.ts';

const PROBLEMS: Readonly<Record<SnapshotErrorKind, string>> = {
  'no-snapshot': '这不是 etcd 快照。',
  'cut-off': '快照不完整：文件缺少一部分。',
  'wrong-hash': '快照已损坏：它的 SHA-256 与文件末尾记录的不一致。',
  damaged: '快照已损坏。',
  'damaged-gzip': '快照不完整或已损坏：无法解压。',
  'too-large': '快照太大，浏览器标签页放不下。',
  unreadable: '浏览器无法读取这个文件。',
};

export const messages: SnapshotMessages = {
  title: (file) => `快照 ${file}`,
  working: '正在读取…',
  problem: (problem, max) =>
    `${PROBLEMS[problem]}${problem === 'too-large' ? `最多读取 ${max}。` : ''}当前集群没有变化。`,
  found: (version, revision) =>
    `etcd${version === '' ? '' : ` ${version}`}，修订版本 ${revision}。`,
  count: (count, prefix) => `${prefix === '' ? '' : `以 ${prefix} 开头的`}键共 ${count} 个。`,
  cut: (copied) => `只放得下前 ${copied} 个。`,
  explained: (keys, bytes) =>
    `在这个标签页里新建一个集群，以每个键的最新值开始，可以放心破坏。最多 ${keys} 个键、${bytes}；不包括租约、用户和较早的修订版本。`,
  prefix: '键的前缀（留空表示全部）',
  choose: '选择',
  begin: '用这些键开始',
};
