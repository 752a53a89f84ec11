/**
 * Reads rendered text as English, so that one check serves both languages. The meanings are stated
 * here and not taken from the catalogs, which could be wrong.
 */

export const READ_LANGUAGES = ['en', 'zh'] as const;
export type ReadLanguage = (typeof READ_LANGUAGES)[number];

/** These apply in order. Chinese that remains matches no wording, and so counts as false. */
const MEANINGS: readonly (readonly [RegExp | string, string])[] = [
  // The headline
  [/^(\S+) s 时保证被破坏：(“[^”]+”)/g, 'Guarantee violated at $1 s: $2'],
  [/等 (\d+) 项/g, ', $1 in all'],
  [/是任期 (\d+) 的领导者/g, 'is leader in term $1'],
  ['，已提交到', '. Commit index:'],
  ['但已被冻结', 'but is frozen'],
  ['但没有多数派跟随它', 'but has no quorum'],
  ['还没有成员启动', 'No member has started'],
  ['成员正在启动', 'The members are starting'],
  ['选不出领导者：能互通的成员不足多数派', 'No leader: too few members can reach each other'],
  ['选不出领导者：没有成员在运行', 'No leader: no member is running'],
  ['，都在等待选举超时', '。Waiting for an election timeout'],
  ['没有领导者。', 'No leader. '],
  [/任期 (\d+) 出现选票瓜分/g, 'The vote is split in term $1'],
  ['正在请求投票', 'is requesting votes'],
  ['也是领导者', 'is also leader'],
  ['是其他集群的领导者', 'is leader of a separate cluster'],
  ['仍以为自己是领导者', 'is a stale leader'],
  ['有链路中断', 'has a cut link'],
  ['被切断', 'is partitioned'],
  ['已停止。', 'is down. '],
  ['被冻结。', 'is frozen. '],
  ['已被移出集群', 'is no longer in the cluster'],
  // The log
  [/^(\d+) 份日志一致/g, 'All $1 logs match'],
  ['份日志落后', 'logs are behind'],
  ['落后', 'is behind'],
  ['份日志已分叉', 'logs have diverged'],
  ['已分叉', 'has diverged'],
  ['日志存在冲突', 'Logs conflict'],
  [/日志在索引 (\d+) 处冲突/g, 'Logs conflict at index $1'],
  [/^条目 ([^：]+)：(\d+) 个(?:投票)?成员中 (\d+) 个已有/g, 'Entry $1 is on $3 of $2 voters'],
  [
    /^(\d+) 个(?:投票)?成员中有 (\d+) 个已压缩条目 (\d+)/g,
    'Entry $3 is compacted on $2 of $1 voters',
  ],
  ['未过半数', 'no majority'],
  ['已过半数', 'a majority'],
  ['未提交', 'not committed'],
  ['已提交', 'committed'],
  ['已应用', 'applied'],
  ['尚未落盘', 'not on disk yet'],
  ['已被覆盖', 'overwritten'],
  ['启动条目', 'bootstrap'],
  ['已压缩', 'compacted'],
  [/^空条目$/g, 'no-op'],
  ['索引', 'index'],
  [' 到 ', ' to '],
  // Quorums and tallies
  [/运行中 (\d+)\/(\d+)/g, '$1 of $2 running'],
  [/以 (\d+)\/(\d+) 票当选/g, 'elected with $1 of $2'],
  [/(?<=^| )(\d+)\/(\d+)/g, '$1 of $2'],
  [/但每一侧都不足 (\d+) 个/g, 'but no side has the $1 needed'],
  [/(?:至少)?需要 (\d+)(?: 个)?/g, '$1 needed'],
  ['各成员记录的投票成员数不一致', 'Members disagree'],
  ['没有多数派', 'no quorum'],
  ['多数派', 'Majority'],
  ['少数派', 'Minority'],
  ['未过半', 'No majority'],
  ['无法提交', 'cannot commit'],
  ['成员配置不同', 'Different configuration'],
  ['张预投票', 'pre-votes'],
  [' 票', ' votes'],
  ['份副本', 'copies'],
  ['个确认', 'confirmed'],
  ['但执行失败', 'but failed'],
  ['旧任期', 'old term'],
  [/未在任期 (\d+) 当选/g, 'never elected in term $1'],
  // Members and the timeline
  [/^日志 (\d+) · 提交/g, 'log $1 · commit'],
  ['没有领导者', 'no leader'],
  ['个领导者', 'leaders'],
  ['领导者', 'leader'],
  ['跟随者', 'follower'],
  ['预候选者', 'pre-candidate'],
  ['候选者', 'candidate'],
  [/^学习者.*/g, 'learner'],
  ['已停止', 'down'],
  ['被冻结', 'frozen'],
  ['已崩溃', 'crashed'],
  ['加载中', 'loading'],
  ['尚未启动', 'not started'],
  ['已移除', 'removed'],
  ['刚重启', 'restarted'],
  ['崩溃后重启', 'after crash'],
  ['已断电', 'lost power'],
  ['断电后重启', 'power cycled'],
  ['磁盘被清空', 'disk wiped'],
  ['从备份恢复', 'restored'],
  ['强制启动', 'forced start'],
  ['任期', 'term'],
  // Punctuation
  [/[，、]| ?和 ?/g, ', '],
  ['。', '. '],
  ['：', ': '],
  ['（', ' ('],
  ['）', ')'],
];

export function asEnglish(text: string, language: ReadLanguage): string {
  const meanings = language === 'zh' && /\P{ASCII}|\//u.test(text) ? MEANINGS : [];
  return meanings.reduce((read, [from, to]) => read.replaceAll(from, to), text).trim();
}
