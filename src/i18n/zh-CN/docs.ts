/** Chinese messages for the Docs page. */

import type { DocsMessages } from '#i18n/en/docs.ts';

export const messages: DocsMessages = {
  summary: '常见任务的指南，以及命令和文件格式的参考。',
  englishOnly: '文档目前只有英文版。',
  contents: '目录',
  overview: '概览',
  notFound: '找不到文档',
  notFoundHint: (path) => `没有名为“${path}”的文档。请从下面的列表中选择。`,
};
