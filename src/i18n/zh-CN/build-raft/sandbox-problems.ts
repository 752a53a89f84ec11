/**
 * The sandbox's errors in Chinese, by English template. See `translate-problem.ts`.
 *
 * Unknown text is shown unchanged. When you add or reword an error, update its template and the
 * cases in `translate-problem.test.ts`.
 */

import {
  CALL_SECONDS,
  LIMIT_DETAILS,
  MEMORY_MIB,
  OUTPUT_OMITTED,
} from '#protocol/build-raft/limits.ts';

export const chineseSandboxProblems: Readonly<Record<string, string>> = {
  [LIMIT_DETAILS.time]: '代码中可能有死循环。',
  [LIMIT_DETAILS.deadline]: `代码运行了超过 ${CALL_SECONDS} 秒。请检查是否有很慢的操作，例如搜索一个巨大的数组。`,
  [LIMIT_DETAILS.budget]:
    '处理函数的总耗时远远超过 Raft 所需。请检查是否有在许多次调用中重复的耗时操作。',
  [LIMIT_DETAILS.memory]: `内存上限是 ${MEMORY_MIB} MiB。请检查是否有不断增长的数据。`,
  [LIMIT_DETAILS.stack]: '栈溢出。请检查是否有无限递归。',
  [LIMIT_DETAILS.size]: '一次调用的状态或消息太大。',
  [LIMIT_DETAILS.sends]: '处理函数在一次调用中发送了超过 10,000 条消息。请检查是否有死循环。',
  [LIMIT_DETAILS.effects]: '处理函数在一次调用中执行了超过 100,000 个操作。请检查是否有死循环。',
  // Loading
  "Enums are not supported. Use a union of strings, such as 'follower' | 'leader'.":
    "不支持枚举。请使用字符串的联合类型，例如 'follower' | 'leader'。",
  'Parameter properties are not supported. Assign the field in the constructor.':
    '不支持参数属性。请在构造函数中给字段赋值。',
  'Namespaces are not supported. Declare their contents at the top level.':
    '不支持命名空间。请在顶层声明其中的内容。',
  'Cannot import "{name}". A solution is a single file, and "import type" is the only kind of import.':
    '无法导入 "{name}"。实现只能是单个文件，并且只能使用 "import type" 导入。',
  'Unexpected full-width character {found} in the code. Switch your input method to English and type {ascii} instead.':
    '代码中出现了全角字符 {found}。请把输入法切换到英文，改为输入 {ascii}',
  'A } seems to be missing after this line, to close the block from line {line}.':
    '这一行之后似乎缺少 }，第 {line} 行开始的代码块没有结束。',
  'A { seems to be missing on this line, to match the } on line {line}.':
    '这一行似乎缺少 {，第 {line} 行的 } 无法配对。',
  'This } has no matching {.': '这个 } 没有与之配对的 {。',
  'The export {name} must be a function, but its type is {type}.':
    '导出的 {name} 必须是函数，但它的类型是 {type}。',
  '{name} is not exported. Export it by name: {code}': '没有导出 {name}。请按名称导出：{code}',
  '{name} must be an ordinary function.': '{name} 必须是普通函数。',
  'A top-level await never finishes.': '顶层的 await 永远不会结束。',
  // Advice
  'Handlers are synchronous, so async, await and promises cannot be used. Send a message or set a timer, and continue in onMessage or onTimer.':
    '处理函数是同步的，不能使用 async、await 和 Promise。请发送消息或设置计时器，然后在 onMessage 或 onTimer 中继续。',
  'Math.random is not available. Use ctx.random() instead.':
    'Math.random 不可用。请改用 ctx.random()。',
  "Use ctx.setTimer('name', ms) and handle it in onTimer.":
    "请使用 ctx.setTimer('name', ms)，并在 onTimer 中处理。",
  'There is no clock to read. Use ctx.setTimer to wait.':
    '这里没有可读取的时钟。请用 ctx.setTimer 等待。',
  'A solution is an ES module: write "{code}".': '实现是一个 ES 模块，请写成 "{code}"。',
  'Use ctx.cancelTimer.': '请使用 ctx.cancelTimer。',
  'Use ctx.random().': '请使用 ctx.random()。',
  'There is no I/O. Use ctx.send to reach other members.':
    '这里没有 I/O。请用 ctx.send 与其他成员通信。',
  'Use JSON.parse(JSON.stringify(value)). ctx.send copies its message anyway.':
    '请使用 JSON.parse(JSON.stringify(value))。ctx.send 本身就会复制消息。',
  'A solution is a single file and cannot load other modules.':
    '实现只能是单个文件，不能加载其他模块。',
  'ctx has no method {name}. Its methods are: {names}.':
    'ctx 没有 {name} 方法。它的方法有：{names}。',
  'The API has no {path}.': 'API 中没有 {path}。',
  'Use state.{path}.': '请使用 state.{path}。',
  '{path} is not allowed.': '不允许使用 {path}。',
  'The allowed fields are: {names}.': '允许的字段有：{names}。',
  'Put your own fields in state.persistent.extra or state.volatile.extra.':
    '请把自己的字段放在 state.persistent.extra 或 state.volatile.extra 中。',
  'Store the request exactly as onClientRequest received it.':
    '请原样保存 onClientRequest 收到的请求。',
  'An entry has exactly two fields, term and command.': '条目只有 term 和 command 两个字段。',
  'A snapshot has the fields index, term, store and extra.':
    '快照的字段有 index、term、store 和 extra。',
  'Unknown error': '未知错误',
  [OUTPUT_OMITTED]: '（已省略这次调用的其余输出。）',
  // Values of the wrong kind
  '{textName} must be {textKind}, but it is {value}.':
    '{textName}：必须是{textKind}，实际却是 {value}。',
  'A reply': '响应',
  'The "ok" of a reply': '响应的 "ok"',
  'The "value" of a successful reply': '成功响应的 "value"',
  'The recipient of a message': '消息的接收者',
  'The recipient': '接收者',
  'A message': '消息',
  "A timer's name": '计时器的名称',
  "The timer's name": '计时器的名称',
  'The duration of the timer "{name}"': '计时器 "{name}" 的时长',
  'The duration': '时长',
  'The index to apply': '要应用的索引',
  'The index': '索引',
  'The key to read': '要读取的键',
  'The key': '键',
  'The "{name}" to reply to': '所响应请求的 "{name}"',
  'Debug output': '调试输出',
  'An effect': '操作',
  'The "type" of an effect': '操作的 "type"',
  'The answer': '程序的输出',
  'The "{name}" of the answer': '程序输出中的 "{name}"',
  'The tag of a write': '写入的标签',
  'The tag': '标签',
  'a number': '数字',
  'an integer, at least 1': '不小于 1 的整数',
  'after the snapshot, whose index is {index}': '快照之后的索引（快照的索引是 {index}）',
  'an object': '对象',
  'an array': '数组',
  'a string': '字符串',
  'an integer': '整数',
  'true or false': '布尔值 true 或 false',
  "a member's ID or null": '成员的 ID 或 null',
  'a whole client request, or null for a no-op': '完整的客户端请求（空操作则为 null）',
  'a number of milliseconds, at least 1': '不小于 1 的毫秒数',
  'an object with a string "type"': '带有字符串字段 "type" 的对象',
  'an object with "state" and "effects"': '带有 "state" 和 "effects" 的对象',
  'an object such as {code}': '形如 {code} 的对象',
  'the placeholder {code}': '占位条目 {code}',
  'one of the peers ({names})': '其他成员之一（{names}）',
  'in the log, whose last index is {index}': '日志中的索引（最后的索引是 {index}）',
  '"{a}", "{b}" or "{c}"': '字符串 "{a}"、"{b}" 或 "{c}"',
  'send, {names} or {last}': '以下之一：send, {names}, {last}',
  // Data that is not plain
  '{textName} is {textKind}. Use only null, booleans, finite numbers, strings, arrays and plain objects.':
    '{textName}：不是普通数据（{textKind}）。只能使用 null、布尔值、有限的数、字符串、数组和普通对象。',
  'state.{path} is {textKind}.': 'state.{path}：不是普通数据（{textKind}）。',
  'a symbol': 'Symbol 值',
  'a BigInt': 'BigInt 值',
  'a function': '函数',
  'a circular reference': '循环引用',
  'nested too deeply': '嵌套过深',
  'not a plain object': '非普通对象',
  'an instance of {name}': '{name} 的实例',
  'a hole in the array': '数组中的空位',
  'a getter or setter': '访问器属性',
  // Programs in other languages
  'the program wrote {line}, which is not JSON. Use standard error for other output':
    '程序输出了 {line}，这不是 JSON。其他输出请写到标准错误',
  'no answer within {seconds} s. Check for an endless loop, and flush after every line':
    '{seconds} 秒内没有响应。请检查是否有死循环，并在每行输出之后刷新缓冲区',
};
