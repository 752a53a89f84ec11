/** Chinese messages for the Build Raft page's toolbar, editor and Tests panel. */

import type { WorkbenchMessages } from '#i18n/en/workbench.ts';
import { chineseApiDocs } from '#i18n/zh-CN/build-raft/api-docs.ts';
import { chineseJavaScriptErrors } from '#i18n/zh-CN/build-raft/javascript-errors.ts';
import { chineseSandboxProblems } from '#i18n/zh-CN/build-raft/sandbox-problems.ts';
import { blame } from '#i18n/zh-CN/build-raft/blame.ts';

export const messages: WorkbenchMessages = {
  steps: {
    title: '步骤',
    names: {
      1: '选举',
      2: '复制',
      3: '安全性',
      4: '崩溃',
      5: '客户端',
      6: '快照',
      7: '效率',
      disk: '手动落盘',
    },
    heading: (step, name) => `第 ${step} 步：${name}`,
    passed: '已通过',
    brief: '本步骤的要求',
  },
  runTests: '运行测试',
  runLive: '在演练场中运行',
  cancel: '取消',
  editor: {
    tabs: '代码和参考资料',
    api: 'API',
    figure2: '规则（论文图 2）',
    label: '你的代码 raft.ts。先按 Escape 再按 Tab 可离开编辑器。',
    apiLabel: 'API，只读',
    leave: '先按 Esc 再按 Tab 可离开编辑器',
    saved: '已保存在此浏览器中',
    notSaved: '未保存',
    problem: (line, detail) => `第 ${line} 行：${detail}`,
    warning: (line, detail, count) =>
      `${count === 1 ? '警告，' : `${count} 个警告，第一个在`}第 ${line} 行：${detail}`,
    format: '格式化',
    noTypes: '无类型检查，重试',
    noTypesReason: '无法加载类型检查器，但仍可运行测试。',
    phrases: {
      Find: '查找',
      Replace: '替换为',
      next: '下一个',
      previous: '上一个',
      all: '全部',
      'match case': '区分大小写',
      regexp: '正则表达式',
      'by word': '全词匹配',
      replace: '替换',
      'replace all': '全部替换',
      close: '关闭',
      'Go to line': '跳转到行',
      go: '跳转',
      Completions: '补全建议',
      'current match': '当前匹配',
      'on line': '所在行',
      'replaced $ matches': '已替换 $ 处',
      'replaced match on line $': '已替换第 $ 行的匹配',
      'Selection deleted': '已删除所选内容',
      'Control character': '控制字符',
    },
  },
  apiDocs: chineseApiDocs,
  file: {
    menu: '文件',
    download: '下载 raft.ts',
    upload: '上传文件…',
    openFailure: '打开失败记录…',
    share: '通过链接分享',
    useReference: '使用之前步骤的参考实现…',
    useSolution: '使用本步骤的参考实现…',
    reset: '从头开始…',
    restore: '恢复之前的代码',
    restoreOlder: (age, lines) => `恢复更早的版本 ${age}（${lines} 行）`,
  },
  replace: {
    title: '替换你的代码？',
    withFile: (name) => `编辑器将改为显示 ${name} 的内容。`,
    withReference: (step) =>
      `编辑器将显示之前步骤的参考实现，并用注释标出${step === 'disk' ? '手动落盘' : `第 ${step} 步`}要做的事。`,
    withSolution: '编辑器将显示本步骤完整的参考实现。',
    withSkeleton: '编辑器将改为显示第 1 步的代码框架。',
    withCopy: '这份分享的副本将取代你自己保存的代码。',
    undoable: '可以用“文件”菜单中的“恢复之前的代码”撤销。',
    unedited: '当前代码没有你的修改，因此无需备份。已有的备份仍保留在“文件”菜单中。',
    full: (count) =>
      `最多保留 ${count} 份备份，因此最早的一份将被删除。如需保留，请先取消，再恢复并下载它。`,
    confirm: '替换代码',
    done: '代码已替换。',
    undo: '撤销',
  },
  notices: {
    dismiss: '关闭',
    unsaved: '浏览器的存储空间已满或被禁用，你的修改只存在于这个标签页中。关闭前请先下载代码。',
    linkCopied: '链接已复制。拿到链接的人都能看到你这一版的代码。',
    linkReady: '请复制这个链接。拿到链接的人都能看到你这一版的代码。',
    linkHasFailure: '链接中也包含这次失败。',
    badFailure: {
      'not-a-failure': (name) => `${name} 不是失败记录。请用 check-raft --save-failure 生成。`,
      'newer-version': (name) => `${name} 由更新的版本保存。请重新加载页面以更新，然后再试。`,
      damaged: (name) => `${name} 已损坏，或来自其他版本。请重新保存失败记录。`,
      'too-large': (name) =>
        `${name} 太大，不像是失败记录。请选择 check-raft --save-failure 生成的文件。`,
    },
    link: '你的代码的链接',
    tooLongForLink: '代码太长，无法放进链接。请下载后发送文件。',
    wrongType: (name) => `${name} 不是 TypeScript 或 JavaScript 文件。请选择 .ts 或 .js 文件。`,
    tooLarge: (name, kib) => `${name} 超过了 ${kib} KiB。请选择只包含你的实现的文件。`,
    unreadable: (name) => `无法把 ${name} 当作文本读取。请另存为 UTF-8 后重试。`,
  },
  shared: {
    title: '分享的副本',
    explained:
      '这段代码来自链接，只会在你要求时在沙箱中运行。这里的修改不会保存，你自己的代码不受影响。',
    fromFile: '这次失败及其代码来自文件。这里的修改不会保存，你自己的代码不受影响。',
    withoutSource: '这个文件只包含失败记录，没有源代码。你自己的代码不受影响。',
    fileClosed: '刷新页面后，失败记录文件已关闭，所以显示的是你自己的代码。',
    reproduce: '重现分享的失败',
    back: '返回我的代码',
    keep: '用作我的代码…',
    damaged: '链接不完整或已损坏，所以显示的是你自己的代码。请向发送者索取新链接。',
    tooLarge: '链接中的代码太大，所以显示的是你自己的代码。请向发送者索取文件。',
  },
  problems: { ...chineseSandboxProblems, ...chineseJavaScriptErrors },
  blame,
  tests: {
    title: '测试',
    empty: (step) =>
      step === 1
        ? '补全标有 TODO 的部分，然后运行测试。如果代码违反了 Raft 的规则，你可以重放失败的过程。'
        : `运行测试，检查第 1 至 ${step} 步。`,
    emptyDisk: '运行测试，在手动落盘模式下检查第 1 到 4 步。',
    canceled: '测试已取消。',
    starting: '正在加载你的代码…',
    testing: (done, planned) => `正在测试：已运行 ${done} 次，共 ${planned} 次`,
    shrinking: '发现了失败，正在把它缩减为一次简短的运行…',
    progress: '测试进度',
    summary: (passed, failed, seconds) =>
      `${passed} 项通过${failed > 0 ? `，${failed} 项失败` : ''} · ${seconds} 秒`,
    savedFailure: '已保存的失败记录',
    notRun: '测试无法运行',
    outdated: '结果已过时：代码有改动，请重新运行测试。',
    runs: (count) => `运行 ${count} 次`,
    passedList: '通过的测试',
    rule: (statement, name, section) =>
      `违反规则：${statement}（${name}${section === undefined ? '' : `，${section}`}）`,
    foundBy: (step, test, seed) => `第 ${step} 步，测试“${test}”，种子 ${seed}。`,
    reduced: (before, after) => `已从 ${before} 个事件缩减到 ${after} 个。`,
    omitted: (shown, all) =>
      `这次运行共有 ${all} 个事件，重放只显示其中 ${shown} 个，省略了中间部分。`,
    variables: (names) =>
      `处理函数修改了这些由所有成员共用的顶层变量：${names}。请把所有数据保存在 state 中。`,
    unrepeatable:
      '重复这次运行时，你的代码对相同的调用给出了不同的结果，因此无法缩减。请把所有数据保存在 state 中，并且只用 ctx.random 生成随机数。',
    showEvent: '在重放中显示这个事件',
    replay: '重放失败过程',
    hint: '提示',
    lesson: (title) => `课程：${title}`,
    goToLine: (line) => `跳到第 ${line} 行`,
    stepPassed: (step) => `你的代码通过了第 ${step} 步。`,
    nextStep: (step, name) => `继续第 ${step} 步：${name}`,
    diskInLaterSteps: '要测试快照是否也已保存，请导出 manualDisk，然后重新运行第 6 步的测试。',
    tryDisk: '试试手动落盘',
    tested:
      '测试在带有网络故障和崩溃的模拟运行中检查了选举、复制、客户端请求、快照和效率。通过测试并不等于证明正确：换一种事件顺序，仍可能暴露错误。',
    milestones: {
      5: '你的代码通过了第 1 到 5 步，这些步骤测试的是 Raft 的核心。',
      7: '你的代码通过了全部七个步骤的测试。',
      disk: '你的代码在手动落盘模式下通过了第 1 到 4 步。',
    },
    loadErrors: {
      syntax: '代码有语法错误',
      import: '代码只能导入类型',
      'missing-export': '代码没有导出全部处理函数',
      exception: '代码在加载时抛出了异常',
      limit: '代码在加载时运行太久或占用了太多内存',
      command: '程序无法启动',
    },
    workerFailures: {
      hung: '测试没有响应了。请检查代码中是否有死循环或很慢的操作。你的代码没有丢失。',
      died: '测试意外停止，可能是浏览器内存不足或下载失败。你的代码没有丢失，可以再试一次。',
    },
  },
};
