/** 分享。 */

import type { englishShare } from '#i18n/en/page/share.ts';

export const chineseShare: typeof englishShare = {
  sensitive: {
    credentials: '本次运行包含凭据（密码、令牌或私钥）。',
    'real-data': '本次运行包含来自真实集群的键和值。',
  },
  notEncrypted: '链接、二维码、嵌入代码和文件都未加密，任何收到的人都能读取这些数据。',
  senderNote: '分享者留言：',
  dismissNote: '关闭留言',
  copyLink: '复制链接',
  copied: '已复制。',
  copyManually: '手动复制',
  notCopied: '剪贴板不可用，请复制下面的文本。',
  showQr: '二维码',
  openFile: '打开文件…',
  dropHere: '松开即可打开保存的运行、场景、成员日志或集群快照',
};
