import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { RECOVERED } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_OWN_VERSION: Step = {
  text: '查看实际启动的程序或镜像的版本。',
  command: 'etcd --version',
};

const CHECK_OTHER_VERSIONS: Step = {
  text: '查看其他成员的版本。',
  command: 'etcdctl --endpoints={otherEndpoints} endpoint status -w table',
};

const UPGRADE_IN_STEPS: Step = { text: '每次只升级一个次版本，并在所有成员上完成后再继续。' };

export const versions: RuleAdvice = {
  'version-downgrade': {
    title: titles('{member} 运行的版本太旧，无法使用现有数据。'),
    what: [
      '它运行的是 etcd {version}。',
      '数据的版本是 {clusterVersion}。',
      '所有成员都运行过更高的次版本之后，就不能只靠替换程序来回退。',
      ...RECOVERED,
    ],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [
      { text: '用集群最近运行的版本启动该成员。它的数据是完好的。' },
      { text: '如需降级，请在集群健康时按该版本的降级指南操作。' },
    ],
  },
  'version-cannot-join': {
    title: titles('{member} 运行的版本无法加入该集群。'),
    what: [
      '它运行的是 etcd {version}。',
      '集群的版本是 {clusterVersion}。',
      '成员加入之前，必须至少从一个其他成员那里取得兼容的集群版本。',
      ...RECOVERED,
    ],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [{ text: '使用与其他成员相同的次版本加入。' }, UPGRADE_IN_STEPS],
  },
  'version-peer-rejected': {
    title: titles('{member} 与另一个成员运行的版本不兼容。'),
    what: ['两者的版本相差太大，Raft 消息被拒绝。'],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [{ text: '让所有成员运行相同的次版本。' }, UPGRADE_IN_STEPS],
  },
  'version-v2-data': {
    title: titles('{member} 含有 v2 数据，而它的版本已不再接受这类数据。'),
    what: ['如果快照或 WAL 中含有 v2 API 的数据，etcd 3.6 会拒绝运行。', ...RECOVERED],
    check: [
      {
        text: '停止 etcd 后，用最新 3.5 版本的 `etcdutl` 查找 v2 数据。',
        command: 'etcdutl check v2store --data-dir={dataDir}',
      },
    ],
    fix: [
      { text: '如果升级尚未完成，请把该成员退回最新的 3.5 版本。' },
      {
        text: '把所有客户端迁移到 v3 API，并删除 v2 的键。等每个成员都生成新的 Raft 快照后再升级。',
        warning: '删除的 v2 键无法恢复。请先导出需要保留的键。',
      },
    ],
  },
};
