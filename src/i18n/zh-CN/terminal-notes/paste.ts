import type { PasteNoteId } from '#base/notes/paste-notes.ts';

export const pasteNotes: Readonly<Record<PasteNoteId, string>> = {
  'fixed-dashes': '已将排版用的破折号改为连字符。',
  'fixed-quotes': '已将弯引号改为直引号。',
  'fixed-continuation': '已修正长命令中缺失或错位的 `\\`。',
  'fixed-comment': '已将 `//` 改为 shell 的注释符 `#`。',
  'fixed-variable': '已将 Windows 的变量赋值改为 `export`。',
  'repair-not-run': '以下内容未运行，因为修正可能改变删除的范围。请检查后从这里复制并粘贴：',
  'skipped-options': '已跳过 {count} 行选项。如需把选项加到命令中，请在上一行末尾加上 `\\`：',
  placeholder: '`{text}` 看起来是占位符，请换成实际的值。',
  'skipped-comments': '以下内容已作为注释跳过。如果 `#` 是教程中的 root 提示符，请去掉后再运行：',
  'skipped-text': '已跳过 {count} 行示例输出或未知命令（`help` 可列出所有命令）：',
  'skipped-unprompted': '有 {count} 行没有提示符，已作为示例输出跳过：',
  'not-commands':
    '这段文本中没有可识别的命令，因此未运行。如需保存为文件，请输入以下命令，粘贴文本，再按 Ctrl-D：',
  'removed-root-prompt': '`#` 可能是 root 提示符，也可能是注释符，现已去掉。按 Enter 运行命令。',
  'kept-root-prompt': '`#` 可能是 root 提示符，也可能是注释符。如需运行命令，请去掉它再按 Enter。',
  'incomplete-paste': '粘贴的命令不完整。请输入剩余部分，或按 Ctrl-C 取消。',
  'paste-too-long': '一次最多粘贴 {limit} 个字符，因此未运行。',
  'paste-waits':
    '以下命令正在等待当前命令结束。如需同时运行，请新建终端并粘贴到那里。按 Ctrl-C 会停止当前命令并取消它们：',
  'paste-dropped': '已跳过粘贴的其余内容：',
};
