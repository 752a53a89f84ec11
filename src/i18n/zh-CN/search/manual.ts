/** Chinese search hints for the manual, by page or section. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'guide/analyze-incidents': {
    keywords: '根据日志分析事故，故障复盘，事故时间线，线上频繁切主，还原故障经过',
    questions: '线上故障是怎么发生的？生产集群为什么换了领导者？能根据日志复现事故吗？',
  },
  'guide/analyze-incidents#read-the-results': {
    keywords: '解读分析结果，事故事件的含义，问号和虚线，日志的盲区',
  },
  'guide/analyze-incidents#reproduce-the-incident': {
    keywords: '复现事故，重现线上故障，把日志转成场景',
  },
  'guide/analyze-runs': {
    keywords: '分析运行，解释事件，前因后果，验证正确性，一致性检查工具',
    questions: '模拟里为什么会发生这件事？怎么检查有没有出错？这样的日志可能出现吗？',
  },
  'guide/analyze-runs#ask-why': { keywords: '询问原因，为什么按钮，因果链，事件解释' },
  'guide/analyze-runs#check-safety-properties': {
    keywords: '检查安全性质，安全性面板，不变量检查，故意违反规则',
  },
  'guide/analyze-runs#find-the-point-of-no-return': {
    keywords: '找出结局已定的时刻，转折点，偶然还是必然，不可逆转',
  },
  'guide/analyze-runs#check-whether-a-state-is-reachable': {
    keywords: '检查状态是否可达，这可能发生吗，日志是否合法，自己画日志',
  },
  'guide/analyze-runs#check-a-client-history-for-linearizability': {
    keywords: '检查客户端历史的线性一致性，一致性校验工具，验证读写记录',
  },
  'guide/assign-build-raft': {
    keywords: '布置 Raft 作业，编程作业，课程实验，大作业，自动评分，助教',
    questions: '怎么把实现 Raft 布置成作业？怎么自动批改学生的代码？学生能交 Python 或 Go 吗？',
  },
  'guide/assign-build-raft#install-the-checker': {
    keywords: '安装检查器，安装评测工具，固定评分版本',
  },
  'guide/assign-build-raft#set-the-assignment': { keywords: '布置作业，作业范围，实验要求' },
  'guide/assign-build-raft#hide-the-solutions': {
    keywords: '隐藏参考答案，防抄袭，防作弊，不让学生看答案',
  },
  'guide/assign-build-raft#topics-that-the-lab-leaves-out': {
    keywords: '实验未涵盖的内容，不考什么，与 Go 实验的区别',
  },
  'guide/assign-build-raft#grade-a-class': {
    keywords: '给全班评分，批改作业，批量打分，导出成绩表，自动判分',
  },
  'guide/assign-build-raft#partial-credit': { keywords: '部分得分，评分标准，步骤分，分数怎么算' },
  'guide/assign-build-raft#accept-other-languages': {
    keywords: '接受其他语言，用 Python 交作业，用 Go 交作业，起始代码',
  },
  'guide/assign-build-raft#make-a-class-scoreboard': {
    keywords: '制作班级排行榜，学生排名，性能比赛',
  },
  'guide/assign-build-raft#gradescope': { keywords: 'Gradescope 自动评分，在线评测平台，评分脚本' },
  'guide/assign-build-raft#github-classroom': {
    keywords: 'GitHub Classroom 自动评分，提交后自动评测，作业模板仓库',
  },
  'guide/build-raft': {
    keywords: '实现 Raft，手写 Raft，从零开始写，编程练习，动手写代码',
    questions: '怎么自己实现一个 Raft？怎么测试我写的 Raft？我的代码为什么过不了测试？',
  },
  'guide/build-raft#write-handlers': { keywords: '编写处理函数，代码怎么写，回调接口，代码框架' },
  'guide/build-raft#the-steps': {
    keywords: '实现步骤，实验分几步，每一步测什么，参考实现，代码补全',
  },
  'guide/build-raft#understand-a-failure': {
    keywords: '理解失败原因，测试不通过，调试我的代码，打印调试信息',
  },
  'guide/build-raft#save-and-share-your-code': {
    keywords: '保存和分享代码，下载代码，上传代码，找回旧代码',
  },
  'guide/build-raft#check-from-the-command-line': {
    keywords: '在命令行检查，本地跑测试，本地评测',
  },
  'guide/chaos-testing': {
    keywords: '混沌测试，混沌工程，随机故障，容错测试，重试逻辑的缺陷',
    questions: '我的应用扛得住随机故障吗？怎么找出重试代码里的问题？',
  },
  'guide/chaos-testing#try-the-example': { keywords: '试用示例，混沌测试示例，计数器多加了一次' },
  'guide/chaos-testing#investigate-a-failure': { keywords: '排查失败，重跑失败的种子，验证修复' },
  'guide/chaos-testing#find-a-missing-await': {
    keywords: '查找遗漏的 await，异步调用乱序，竞态条件，并发请求的顺序',
  },
  'guide/chaos-testing#faults': { keywords: '故障类型，随机故障列表，响应丢失，客户端暂停' },
  'guide/chaos-testing#write-a-good-chaos-test': {
    keywords: '写好混沌测试，混沌测试最佳实践，测试编写建议',
  },
  'guide/diagnose-a-cluster': {
    keywords: '诊断集群，故障排查，排障，粘贴报错，日志分析工具，集群不健康，线上问题',
    questions:
      '我的集群出了什么问题？etcd 为什么启动不了？日志里的报错是什么意思？集群坏了怎么修？',
  },
  'guide/diagnose-a-cluster#collect-the-input': {
    keywords: '收集输入，怎么获取 etcd 日志，日志在哪里，排查需要哪些信息',
  },
  'guide/diagnose-a-cluster#read-the-findings': {
    keywords: '解读诊断结果，根因，问题是否已解决，证据和修复建议',
  },
  'guide/diagnose-a-cluster#crashes-and-restarts': {
    keywords: '崩溃与重启，排查反复重启，进程退出的原因',
  },
  'guide/diagnose-a-cluster#partial-partitions': {
    keywords: '部分分区，排查单向不通，定位断开的链路',
  },
  'guide/diagnose-a-cluster#client-logs': {
    keywords: '客户端日志，应用报连接错误，apiserver 连不上 etcd',
  },
  'guide/diagnose-a-cluster#accuracy': { keywords: '准确率，诊断准不准，误报' },
  'guide/diagnose-a-cluster#follow-a-procedure': {
    keywords: '按流程修复，修复步骤，应急预案，数据损坏怎么修',
  },
  'guide/diagnose-a-cluster#replace-a-member': {
    keywords: '替换成员，修复线上损坏的节点，重新加入集群',
  },
  'guide/diagnose-a-cluster#recover-a-single-members-writes': {
    keywords: '恢复单个成员的写入，单机数据恢复，从 WAL 找回数据',
  },
  'guide/diagnose-a-cluster#check-the-hashes': {
    keywords: '检查哈希，校验各节点的数据，哈希不一致',
  },
  'guide/diagnose-a-cluster#compare-the-data': {
    keywords: '比较数据，对比节点和备份，找出少了哪些键',
  },
  'guide/diagnose-a-cluster#causes': {
    keywords: '故障原因，常见错误列表，端口被占用，内存不足，集群 ID 不匹配，文件权限',
  },
  'guide/diagnose-a-cluster#watch-it-happen': {
    keywords: '观看故障过程，模拟诊断出的问题，按配置启动模拟集群',
  },
  'guide/diagnose-a-cluster#write-a-bug-report': {
    keywords: '编写问题报告，导出诊断报告，提 issue，向别人求助',
  },
  'guide/export-pictures': {
    keywords: '导出图片和动画，截图，录屏，动图，PPT 素材，幻灯片配图',
    questions: '怎么把集群保存成图片？能录成视频放进 PPT 吗？',
  },
  'guide/export-pictures#pictures': { keywords: '图片，保存截图，PNG 图片，SVG 矢量图' },
  'guide/export-pictures#clips': { keywords: '动画片段，录制视频，GIF 动图，导出 MP4' },
  'guide/getting-started': {
    keywords: '快速上手，新手入门，使用教程，使用说明，第一次使用',
    questions: '从哪里开始？这个网站怎么用？怎么在自己电脑上运行？',
  },
  'guide/getting-started#watch-the-first-election': {
    keywords: '观看第一次选举，界面怎么看，圆圈、圆点、颜色和皇冠的含义，图例',
  },
  'guide/getting-started#write-a-key': { keywords: '写入一个键，客户端面板怎么用，发送第一个请求' },
  'guide/getting-started#kill-the-leader': { keywords: '杀掉领导者，终止领导者的按钮，重启按钮' },
  'guide/getting-started#lose-a-write': { keywords: '丢失一次写入，试试向被隔离的领导者写入' },
  'guide/getting-started#read-a-stale-value': { keywords: '读取旧值，试试读被隔离的跟随者' },
  'guide/getting-started#find-out-why': { keywords: '查明原因，查看事件的解释' },
  'guide/getting-started#use-the-terminal': { keywords: '使用终端，输入第一条命令' },
  'guide/getting-started#install-the-command': {
    keywords: '安装命令，下载安装，本地安装，找不到命令',
  },
  'guide/getting-started#use-powershell': {
    keywords: '使用 PowerShell，Windows 上怎么运行，命令写法的区别',
  },
  'guide/getting-started#next-steps': {
    keywords: '下一步，新建集群，清空重来，设置节点数量，论文预设',
  },
  'guide/host-the-site': {
    keywords: '托管网站，私有化部署，自己搭建，内网部署，发布网站',
    questions: '怎么部署到自己的服务器？需要后端吗？没有网络能用吗？',
  },
  'guide/host-the-site#deploy-to-github-pages': {
    keywords: '部署到 GitHub Pages，免费托管，自定义域名',
  },
  'guide/host-the-site#edit-lessons-and-lectures': {
    keywords: '编辑课程和讲座，修改课程内容，添加自己的课件，预览修改',
  },
  'guide/host-the-site#use-another-web-server': {
    keywords: '使用其他 Web 服务器，nginx 部署，静态网站，构建打包',
  },
  'guide/host-the-site#serve-a-local-network': {
    keywords: '在局域网提供服务，机房，让别的电脑访问，Docker 部署',
  },
  'guide/host-the-site#offline-use': { keywords: '离线使用，不联网能用吗，离线缓存，下载大小' },
  'guide/host-the-site#update-the-site': { keywords: '更新网站，发布新版本，页面还是旧版' },
  'guide/host-the-site#move-the-site-or-require-a-sign-in': {
    keywords: '迁移网站或要求登录，更换域名，网址重定向',
  },
  'guide/inject-faults': {
    keywords: '注入故障，模拟故障，故障演练，制造故障，搞破坏',
    questions: '怎么模拟节点宕机？怎么断开一个节点的网络？怎么让磁盘变慢？',
  },
  'guide/inject-faults#partition-the-network': {
    keywords: '制造网络分区，模拟断网，拔网线，手动隔离节点',
  },
  'guide/inject-faults#lose-the-quorum': {
    keywords: '失去法定人数，同时停掉两个节点，查看超时请求的结果',
  },
  'guide/inject-faults#freeze-a-process': { keywords: '冻结进程，模拟卡死，进程假死，GC 停顿' },
  'guide/inject-faults#slow-down-a-disk': { keywords: '让磁盘变慢，模拟慢盘，注入磁盘延迟' },
  'guide/inject-faults#recover': { keywords: '恢复，清除所有故障，一键修复，恢复正常' },
  'guide/inspect-a-real-cluster': {
    keywords: '查看真实集群，可视化工具，图形界面，管理后台，监控面板，连接生产环境',
    questions: '能连接我自己的 etcd 吗？怎么查看集群里的数据？能在网页上修改真实的键吗？',
  },
  'guide/inspect-a-real-cluster#try-it-without-a-cluster': {
    keywords: '没有集群时试用，连接本地模拟集群',
  },
  'guide/inspect-a-real-cluster#connect-with-tls-and-a-user': {
    keywords: '使用 TLS 和用户连接，带证书连接，用账号密码连接',
  },
  'guide/inspect-a-real-cluster#browse-keys': {
    keywords: '浏览键，搜索键，查看 Kubernetes 数据，值是乱码，解码 protobuf',
  },
  'guide/inspect-a-real-cluster#review-earlier-states': {
    keywords: '回看之前的状态，真实集群的状态记录',
  },
  'guide/inspect-a-real-cluster#change-the-cluster': {
    keywords: '修改集群，在线编辑键值，关闭只读模式，找回误删的键',
  },
  'guide/inspect-a-real-cluster#if-the-cluster-is-recreated-or-restored': {
    keywords: '集群重建或恢复之后，编辑冲突，集群 ID 变了',
  },
  'guide/inspect-a-real-cluster#copy-the-data-into-a-simulation': {
    keywords: '把数据复制到模拟集群，导入真实数据，打开快照文件',
  },
  'guide/inspect-a-real-cluster#connect-from-a-hosted-site': {
    keywords: '从托管网站连接，浏览器直连 etcd，跨域',
  },
  'guide/inspect-a-real-cluster#troubleshooting': {
    keywords: '排查连接问题，连不上集群，连接被拒绝，握手失败，证书报错',
  },
  'guide/learn-raft': {
    keywords: '学习 Raft，课程介绍，自学，零基础，学习路线',
    questions: '应该先学哪些课？学完要多久？考试前怎么复习？',
  },
  'guide/learn-raft#choose-a-path': { keywords: '选择学习路径，学习顺序，速成，完整课程' },
  'guide/learn-raft#take-a-lesson': {
    keywords: '学习一节课，课程怎么操作，跳过步骤，查看术语解释',
  },
  'guide/learn-raft#break-raft': { keywords: '攻破 Raft，谜题，闯关，小游戏，挑战' },
  'guide/learn-raft#practice-for-an-exam': {
    keywords: '考试练习，刷题，练习题，期末复习，面试准备，面试题',
  },
  'guide/learn-raft#use-the-rule-card': { keywords: '使用规则卡，速查表，规则总结，小抄' },
  'guide/learn-raft#keep-your-progress': {
    keywords: '保存学习进度，换电脑继续学，重置进度，重新开始',
  },
  'guide/learn-raft#watch-an-example': { keywords: '观看示例，故障案例，演示合集' },
  'guide/learn-raft#take-over-a-member': {
    keywords: '接管成员，扮演节点，手动投票，角色扮演，多人游戏',
  },
  'guide/operate-clusters': {
    keywords: '练习集群运维，运维演练，日常维护，运维命令，管理员操作',
    questions: '怎么安全地练习运维操作？备份和恢复用什么命令？怎么给 etcd 做安全加固？',
  },
  'guide/operate-clusters#replace-a-member': { keywords: '替换成员，更换节点的命令，换机器' },
  'guide/operate-clusters#back-up-and-restore': { keywords: '备份与恢复，备份命令，从快照还原' },
  'guide/operate-clusters#upgrade-and-downgrade': {
    keywords: '升级与降级，版本回退，切换 etcd 版本',
  },
  'guide/operate-clusters#start-a-second-cluster-and-mirror-to-it': {
    keywords: '启动第二个集群并镜像，跨集群同步，数据迁移，手动启动 etcd',
  },
  'guide/operate-clusters#bootstrap-with-discovery': {
    keywords: '通过发现服务引导集群，自动组建集群，DNS 发现，集群初始化',
  },
  'guide/operate-clusters#enable-authentication': {
    keywords: '启用身份认证，鉴权，用户名和密码，权限控制，登录，访问控制',
  },
  'guide/operate-clusters#set-up-tls': {
    keywords: '配置 TLS，证书，加密通信，HTTPS 和 SSL，双向认证，证书过期',
  },
  'guide/share-and-embed': {
    keywords: '分享和嵌入运行，保存实验，发给别人，导入导出，存档',
    questions: '怎么保存我的实验？怎么让别人看到同样的画面？能放到我的博客里吗？',
  },
  'guide/share-and-embed#find-your-runs': {
    keywords: '查找运行，历史记录，自动保存，找回之前的实验，重命名或删除运行',
  },
  'guide/share-and-embed#back-up-or-move-your-runs': {
    keywords: '备份或迁移运行，换电脑，换浏览器，批量导出运行',
  },
  'guide/share-and-embed#versions-of-a-run': {
    keywords: '运行的版本，历史版本，恢复版本，两台电脑都修改过，运行重名，名称冲突',
  },
  'guide/share-and-embed#share-a-link': { keywords: '分享链接，复制网址，发给同学' },
  'guide/share-and-embed#hand-out-a-run-without-its-answer': {
    keywords: '只到此刻为止，分享时隐藏答案，不含后续命令',
  },
  'guide/share-and-embed#add-a-note': { keywords: '添加备注，给对方留言，附加说明' },
  'guide/share-and-embed#save-a-file': { keywords: '保存文件，下载运行，存到本地，打开运行文件' },
  'guide/share-and-embed#export-a-diagram': { keywords: '导出图表，导出时序图，Mermaid，ShiViz' },
  'guide/share-and-embed#embed-a-run-in-a-page': {
    keywords: '在网页中嵌入运行，嵌入博客，iframe 代码，内嵌到课件',
  },
  'guide/share-and-embed#sandboxed-iframes': {
    keywords: '沙箱 iframe，嵌入教学平台，嵌入后无法加载',
  },
  'guide/teach-a-class': {
    keywords: '课堂教学，老师，讲课，课件，教案，投影',
    questions: '怎么用它给学生讲 Raft？有现成的课件吗？能给学生打印习题吗？',
  },
  'guide/teach-a-class#prepare': { keywords: '备课，打印教案，讲稿，课时安排，定制讲座' },
  'guide/teach-a-class#teach-your-own-demo': {
    keywords: '讲解自己的演示，自制课堂演示，把实验加入讲座',
  },
  'guide/teach-a-class#find-a-demo': { keywords: '查找演示，搜索功能，按主题找素材' },
  'guide/teach-a-class#present': {
    keywords: '演示，放映模式，翻页笔，演讲者备注，举手统计，大屏投影',
  },
  'guide/teach-a-class#answer-a-what-if-question': {
    keywords: '解答假设性问题，学生临时提问，现场试验，聚光灯，激光笔',
  },
  'guide/teach-a-class#set-up-a-position': { keywords: '摆出局面，自定义初始状态，手动设置日志' },
  'guide/teach-a-class#print-a-worksheet': {
    keywords: '打印练习卷，出题，试卷，纸质习题，带答案的作业',
  },
  'guide/teach-a-class#give-students-a-link': { keywords: '给学生发链接，二维码，手机扫码' },
  'guide/terminal': {
    keywords: '使用终端，命令行，控制台，敲命令，在线体验 etcdctl',
    questions: '在哪里输入命令？不安装能试用 etcdctl 吗？能粘贴教程里的命令吗？',
  },
  'guide/terminal#paste-from-a-tutorial': { keywords: '从教程粘贴，复制粘贴命令，粘贴多行' },
  'guide/terminal#follow-a-tutorial-that-starts-its-own-servers': {
    keywords: '跟着教程启动服务器，照着教程搭集群，能用 docker 命令吗，空集群',
  },
  'guide/terminal#choose-a-member': { keywords: '选择成员，向指定节点发请求，各节点的端口' },
  'guide/terminal#watch-a-key': { keywords: '监听一个键，后台运行 watch 命令，多开终端' },
  'guide/terminal#write-scripts': { keywords: '编写脚本，循环和变量，批量执行命令' },
  'guide/terminal#run-a-script-without-a-browser': {
    keywords: '不用浏览器运行脚本，自动执行场景文件',
  },
  'guide/test-your-application': {
    keywords: '测试应用程序，单元测试，集成测试，mock etcd，持续集成，连接自己的代码',
    questions: '怎么测试用到 etcd 的代码？我的程序能连上模拟器吗？怎么测试应用的故障切换？',
  },
  'guide/test-your-application#vitest-and-jest': {
    keywords: 'Vitest 和 Jest 测试，JavaScript 测试，Node.js 客户端',
  },
  'guide/test-your-application#pytest': { keywords: 'pytest 测试，Python 客户端，Python 测试' },
  'guide/test-your-application#go': { keywords: 'Go 测试，Golang 客户端，Go 语言示例' },
  'guide/test-your-application#junit': {
    keywords: 'JUnit 测试，Java 客户端，jetcd 示例，Maven 项目',
  },
  'guide/test-your-application#expose-hidden-bugs': {
    keywords: '暴露隐藏的缺陷，测试通过但线上出错，偶发问题',
  },
  'guide/test-your-application#pass-etcds-flags': {
    keywords: '传入 etcd 参数，测试集群的配置，调低限制',
  },
  'guide/test-your-application#load-fixtures': { keywords: '加载测试数据，预置数据，测试前初始化' },
  'guide/test-your-application#reset-the-cluster-and-skip-time': {
    keywords: '重置集群并跳过时间，清空测试数据，在测试里快进，让租约立即过期',
  },
  'guide/test-your-application#test-a-rolling-restart': {
    keywords: '测试滚动重启，优雅关闭时的客户端报错',
  },
  'guide/test-your-application#target-a-client': {
    keywords: '针对某个客户端，断开客户端的网络，列出客户端连接',
  },
  'guide/test-your-application#replay-a-failure': {
    keywords: '重放失败，保存失败现场，复现失败的测试',
  },
  'guide/test-your-application#watch-your-client-in-the-browser': {
    keywords: '在浏览器中观察客户端，查看我的程序发的请求，可视化调试',
  },
  'guide/time-travel': {
    keywords: '暂停、回退和分支，撤销，时间旅行，回放，单步执行',
    questions: '操作错了怎么撤销？动画太快怎么调慢？能回到之前换一种做法吗？',
  },
  'guide/time-travel#control-the-speed': {
    keywords: '控制速度，动画太快，慢放，倍速，快进，一步一步看，暂停',
  },
  'guide/time-travel#rewind': { keywords: '回退，倒带，回到过去，拖动时间线，再看一遍' },
  'guide/time-travel#try-an-alternative-on-a-branch': {
    keywords: '在分支上尝试另一种做法，对比两种结果，重来一次，删除分支',
  },
  'guide/time-travel#present-from-bookmark-to-bookmark': {
    keywords: '按书签演示，添加书签，标记关键时刻',
  },
  'guide/time-travel#rules-of-time-travel': { keywords: '时间旅行的规则，撤销操作，后退一步' },
  'guide/time-travel#set-a-breakpoint': { keywords: '设置断点，自动暂停，满足条件时停下' },
  'guide/time-travel#see-messages-over-time': {
    keywords: '按时间查看消息，时空图，时序图，消息流向',
  },
  'guide/write-a-lesson': {
    keywords: '编写课程，自制课程，自定义教程，制作互动练习',
    questions: '怎么做一节自己的课？能加入自己的题目吗？',
  },
  'guide/write-a-lesson#how-the-lesson-works': {
    keywords: '课程的工作方式，课程文件的结构，步骤类型，设置任务和问题',
  },
  'guide/write-a-lesson#keep-it-short': { keywords: '保持简短，一节课写多长，课程写作建议' },
  'reference/cli': { keywords: '命令行参考，启动参数，修改端口，环境变量，退出码' },
  'reference/compatibility': {
    keywords: '与 etcd 的兼容性，支持哪些版本，和真实 etcd 的区别，模拟得准不准',
  },
  'reference/compatibility#differences-between-versions': {
    keywords: '版本之间的差异，etcd 版本对比，3.5 和 3.6 的区别',
  },
  'reference/conditions': { keywords: '条件，条件表达式语法，断点条件，等待某个状态' },
  'reference/file-formats': { keywords: '文件格式，支持导入哪些文件，JSON 结构' },
  'reference/lesson-format': { keywords: '课程格式，课程文件语法，编写测验，翻译课程' },
  'reference/limits': { keywords: '限制，模拟器的上限，最多模拟几个节点，文件大小上限' },
  'reference/links': { keywords: '链接参数，网址参数，直接打开某一课' },
  'reference/play': { keywords: 'play 命令，模拟器命令大全，故障命令列表' },
  'reference/play#network-faults': { keywords: '网络故障命令，模拟丢包，注入网络延迟' },
  'reference/play#generate-load': { keywords: '生成负载，压测，模拟流量' },
  'reference/privacy': { keywords: '隐私，数据会上传吗，清除本地数据，敏感信息脱敏' },
  'reference/puzzle-format': { keywords: '谜题格式，自制谜题，自定义关卡' },
  'reference/raft-protocol': { keywords: '用其他语言实现 Raft，用 Rust 或 Java 写 Raft，评测协议' },
  'reference/scenario-format': { keywords: '场景格式，场景文件语法，自动化实验脚本' },
  'reference/shell': { keywords: 'Shell 参考，支持哪些 Linux 命令，与 bash 的区别' },
  'reference/shortcuts': { keywords: '键盘快捷键，热键，按键说明' },
  'reference/test-api': { keywords: '测试 API，用代码控制集群，HTTP 控制接口' },
};
