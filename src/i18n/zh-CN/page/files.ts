/** 没有打开的文件。 */

import type { UnsupportedFileType } from '#base/files/file-type.ts';
import type { FileReadError } from '#base/files/read-error.ts';
import type { LessonMistake } from '#protocol/lesson-mistake.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import type { englishFiles } from '#i18n/en/page/files.ts';

const KINDS: Readonly<Record<UnsupportedFileType, string>> = {
  snapshot: 'etcd 快照。',
  'simulated-snapshot': '模拟集群的快照。用 `etcdctl snapshot status` 可以查看其内容。',
  history: '操作历史。',
  'member-log': 'etcd 成员的日志。',
  configuration: 'etcd 配置。',
  image: '图片。',
  archive: '压缩包。请解压后打开其中的文件。',
  document: 'PDF 文档。',
  page: '网页。要从链接打开运行，请把链接粘贴到地址栏。',
  data: 'JSON 数据，但不是保存的运行或轨迹。',
};

function problemText(problem: FileReadError): string {
  switch (problem.type) {
    case 'empty':
      return '文件是空的。';
    case 'too-large':
      return `文件${problem.unpacked ? '解压后' : ''}超过 ${problem.max / 1024 / 1024} MiB。`;
    case 'configuration-too-large':
      return `文件超过了配置文件的大小上限 ${problem.max / 1024 / 1024} MiB。`;
    case 'damaged-gzip':
      return '文件经 gzip 压缩，但不完整或已损坏。';
    case 'compressed':
      return '文件经 gzip 压缩，请先解压。';
    case 'not-text':
      return '文件是二进制文件，或使用了不支持的编码。如果它是文本，请另存为 UTF-8。';
  }
}

function mistakeText(mistake: LessonMistake): string {
  switch (mistake.type) {
    case 'unknown-command':
      return mistake.isAfterText
        ? `未知命令“${mistake.command}”。如果这一行是上一行文字的延续，请把它们合并：一段文字必须写在同一行。`
        : `未知命令“${mistake.command}”。请改正；如果是有意演示这个错误，请加一行 expect。`;
    case 'missing-title':
      return '缺少标题：课程文件必须以“lesson: 标题”开头。';
    case 'wrapped-text':
      return '这一行是上面文字的延续，请把它们合并：一段文字必须写在同一行。';
    case 'failed-action':
      return `这个操作执行失败：${mistake.output}`;
  }
}

function reasonText(reason: OpenFileError): string {
  switch (reason.type) {
    case 'unreadable':
      return '浏览器无法读取它。';
    case 'problem':
      return problemText(reason.problem);
    case 'other':
      return `它看起来是${KINDS[reason.kind]}`;
    case 'no-log':
      return '其中没有 etcd 的日志、配置或状态输出。';
    case 'run':
      return `${reason.where === '' ? '' : `${reason.where}：`}${reason.message}。`;
    case 'lesson':
      return `课程文件有错误。${reason.where}: ${mistakeText(reason.mistake)}`;
    case 'script':
      return `它被当作场景或课程文件，但其中一行无法执行。${reason.message}`;
  }
}

export const chineseFiles: typeof englishFiles = {
  reason: reasonText,
  notOpened: (name, reason) => `没有打开 ${name}：${reasonText(reason)}\n当前集群没有改变。`,
};
