import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH, LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { LIST_FILES, RECOVERED } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_MOUNT: Step = {
  text: '确认 `--data-dir` 与以前一致，所在的卷已挂载，并且重启后不会被清空。',
  command: 'findmnt --target {dataDir}',
};

const USE_LATEST_DATA: Step = {
  text: '如果最新的数据目录还在，请停止 etcd，再用该目录启动。不要使用较旧的副本。',
};

export const dataLoss: RuleAdvice = {
  'data-dir-empty': {
    title: titles('{member} 重新启动时，数据目录是空的。'),
    what: [
      '领导者认为它的日志已到索引 {commit}，但它的日志是新建的。',
      '成员丢失数据后不能再以原来的 ID 加入，因此它发生了 panic。',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, CHECK_OTHERS_HEALTH],
    fix: [USE_LATEST_DATA],
  },
  'data-dir-older': {
    title: titles('{member} 丢失了已经确认过的日志条目。'),
    what: [
      '领导者认为它的日志已到索引 {commit}，但它的日志只到 {lastIndex}。',
      '数据目录或虚拟机被回滚到旧副本，或者磁盘在断电时丢失了已落盘的写入，' + '都会导致这种情况。',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, LIST_FILES, CHECK_OTHERS_HEALTH],
    fix: [USE_LATEST_DATA],
  },
  'already-bootstrapped': {
    title: titles('{member} 没有数据，但集群中已经登记了这个成员。'),
    what: [
      '它没有找到 WAL，于是尝试初始化，但使用同一 peer URL 的成员以前已经启动过。',
      '只把 `--initial-cluster-state` 改为 `existing` 并不安全，' +
        '因为该成员会在没有日志的情况下沿用原来的 ID。',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, LIST_MEMBERS],
    fix: [USE_LATEST_DATA],
  },
  'files-deleted': {
    title: titles('{member} 的数据目录在运行期间消失了。'),
    what: [
      'etcd 找不到自己的 WAL 或快照目录。它们被删除或移走了，或者所在的卷被卸载了。',
      ...RECOVERED,
    ],
    check: [CHECK_MOUNT, { text: '检查是否有清理任务涉及该目录，尤其是位于 `/tmp` 下时。' }],
    fix: [USE_LATEST_DATA],
  },
};
