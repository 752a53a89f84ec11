/** English search hints for the manual, by page or section. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'guide/analyze-incidents': {
    keywords:
      'postmortem, outage timeline, leader changes in production logs, reconstruct an outage, replay a real incident',
    questions:
      "What happened during last night's outage? Why did my production cluster change leaders? Can I reproduce an outage from its logs?",
  },
  'guide/analyze-runs': {
    keywords: 'explain an event, cause and effect, verify correctness, consistency checker',
    questions:
      'Why did this happen in my simulation? How do I check that nothing went wrong? Is this combination of logs possible?',
  },
  'guide/analyze-runs#find-the-point-of-no-return': {
    keywords: 'turning point, luck or inevitable, deciding moment',
  },
  'guide/analyze-runs#check-whether-a-state-is-reachable': {
    keywords: 'are these logs possible, draw my own logs, impossible state',
  },
  'guide/analyze-runs#check-a-client-history-for-linearizability': {
    keywords: 'consistency checker, verify recorded reads and writes',
  },
  'guide/assign-build-raft': {
    keywords: 'homework, programming lab, coursework, autograder, mark student submissions',
    questions:
      "How do I give Raft as homework? How do I grade students' code automatically? Can students hand in Python or Go?",
  },
  'guide/assign-build-raft#hide-the-solutions': {
    keywords: 'prevent cheating, stop students from copying answers',
  },
  'guide/assign-build-raft#partial-credit': {
    keywords: 'grading rubric, marks for unfinished work',
  },
  'guide/assign-build-raft#make-a-class-scoreboard': {
    keywords: 'leaderboard, rank students, competition',
  },
  'guide/build-raft': {
    keywords:
      'implement Raft myself, coding exercise, programming practice, Raft from scratch, starter code',
    questions:
      'How do I write my own Raft? How do I test my Raft implementation? Why does my code fail the tests?',
  },
  'guide/build-raft#understand-a-failure': {
    keywords: 'debug my Raft code, print debugging, failing test',
  },
  'guide/chaos-testing': {
    keywords: 'random failures, chaos monkey, fuzz my app, resilience testing, retry bugs',
    questions: 'Does my app survive random failures? How do I find bugs in my retry logic?',
  },
  'guide/chaos-testing#find-a-missing-await': {
    keywords: 'race condition, async bug, requests out of order',
  },
  'guide/diagnose-a-cluster': {
    keywords:
      'troubleshoot etcd, paste an error message, log analyzer, unhealthy cluster, CrashLoopBackOff, production problem',
    questions:
      "What is wrong with my cluster? Why won't etcd start? What does this error in my log mean? How do I fix a broken etcd?",
  },
  'guide/diagnose-a-cluster#collect-the-input': {
    keywords: 'where to find etcd logs, which logs to gather',
  },
  'guide/diagnose-a-cluster#follow-a-procedure': {
    keywords: 'runbook, safe repair steps, fix corrupted data',
  },
  'guide/diagnose-a-cluster#write-a-bug-report': {
    keywords: 'ask for help, send findings to a colleague',
  },
  'guide/export-pictures': {
    keywords: 'screenshot, save an image, record a video, animated GIF, PowerPoint slides',
    questions:
      'How do I take a screenshot of the cluster? Can I record the animation for my slides?',
  },
  'guide/getting-started': {
    keywords: 'quick start, beginner tutorial, first steps, tour, how to use this site',
    questions: 'Where do I start? How do I use the playground? How do I run it on my computer?',
  },
  'guide/getting-started#watch-the-first-election': {
    keywords: 'meaning of the circles, colors, dots, crown, ring around a member, legend',
  },
  'guide/getting-started#install-the-command': {
    keywords: 'download, local setup, command not found',
  },
  'guide/getting-started#use-powershell': { keywords: 'Windows' },
  'guide/getting-started#next-steps': {
    keywords: 'change the number of members, bigger cluster, start over, reset',
  },
  'guide/host-the-site': {
    keywords: 'self-hosting, deploy my own copy, publish the website, intranet, Docker image',
    questions:
      'How do I put the playground on my own server? Do I need a backend? Does it work without internet?',
  },
  'guide/host-the-site#use-another-web-server': { keywords: 'nginx, Apache, static hosting' },
  'guide/host-the-site#serve-a-local-network': {
    keywords: 'LAN, classroom Wi-Fi, access from another computer, plain HTTP',
  },
  'guide/host-the-site#offline-use': {
    keywords: 'works without internet, air-gapped, download size',
  },
  'guide/inject-faults': {
    keywords:
      'simulate a failure, break things on purpose, unplug the network cable, failure drill',
    questions:
      'How do I simulate an outage? How do I disconnect a member? How do I make the disk slow?',
  },
  'guide/inject-faults#freeze-a-process': {
    keywords: 'simulate a hang, GC pause, unresponsive process',
  },
  'guide/inject-faults#recover': { keywords: 'back to normal, clear all faults, fix everything' },
  'guide/inspect-a-real-cluster': {
    keywords: 'etcd GUI, web UI, dashboard, key browser, monitor production, admin console',
    questions:
      'Can I connect to my own etcd? How do I see the data in my cluster? Can I edit real keys in the browser?',
  },
  'guide/inspect-a-real-cluster#browse-keys': {
    keywords: 'view Kubernetes data, decode unreadable values, search for a key',
  },
  'guide/inspect-a-real-cluster#troubleshooting': {
    keywords: 'cannot connect to my cluster, certificate error',
  },
  'guide/learn-raft': {
    keywords: 'course overview, study plan, self-study, learning path, exercises',
    questions:
      'Which lessons should I take first? How long does the course take? How do I study for an exam?',
  },
  'guide/learn-raft#break-raft': { keywords: 'game, challenge, play the attacker' },
  'guide/learn-raft#practice-for-an-exam': {
    keywords: 'practice questions, exam revision, test myself, interview preparation',
  },
  'guide/learn-raft#use-the-rule-card': { keywords: 'cheat sheet, printable summary' },
  'guide/learn-raft#keep-your-progress': {
    keywords: 'continue where I left off, reset my progress, progress on another device',
  },
  'guide/learn-raft#take-over-a-member': {
    keywords: 'role play, act as a server, vote manually, multiplayer',
  },
  'guide/operate-clusters': {
    keywords: 'maintenance rehearsal, sysadmin tasks, operations commands, administration',
    questions:
      'How can I practice maintenance safely? Which commands back up and restore etcd? How do I secure etcd?',
  },
  'guide/operate-clusters#upgrade-and-downgrade': {
    keywords: 'change the etcd version, roll back a release',
  },
  'guide/operate-clusters#start-a-second-cluster-and-mirror-to-it': {
    keywords: 'sync two clusters, copy keys to another cluster',
  },
  'guide/operate-clusters#enable-authentication': {
    keywords: 'login, username and password, access control, permissions, RBAC',
  },
  'guide/operate-clusters#set-up-tls': {
    keywords: 'SSL, HTTPS, encrypt connections, mTLS, expired certificate',
  },
  'guide/share-and-embed': {
    keywords: 'save my work, send to a friend, permalink, put in a blog, export and import',
    questions:
      'How do I save my experiment? How do I show someone what I see? Can I put the simulation on my website?',
  },
  'guide/share-and-embed#find-your-runs': {
    keywords: 'autosave, earlier sessions, reopen my experiment, lost my work',
  },
  'guide/share-and-embed#embed-a-run-in-a-page': { keywords: 'blog post, widget, my website' },
  'guide/share-and-embed#sandboxed-iframes': { keywords: 'LMS, Moodle, Canvas, blank embed' },
  'guide/teach-a-class': {
    keywords: 'teacher, instructor, classroom, lesson plan, lecture slides, projector',
    questions:
      'How do I teach Raft with this? Is there a ready-made lecture? Can I print exercises for my students?',
  },
  'guide/teach-a-class#present': {
    keywords: 'slideshow, presentation mode, projector, large text, remote control, audience poll',
  },
  'guide/teach-a-class#answer-a-what-if-question': {
    keywords: 'improvise during a lecture, laser pointer',
  },
  'guide/teach-a-class#print-a-worksheet': {
    keywords: 'handout, exam paper, printable exercises with answers',
  },
  'guide/terminal': {
    keywords: 'command prompt, console, type commands, try etcdctl online',
    questions:
      'Where do I type commands? Can I try etcdctl without installing it? Can I paste commands from a tutorial?',
  },
  'guide/test-your-application': {
    keywords:
      'mock etcd, fake etcd server, integration tests, unit tests, run in CI, connect my code',
    questions:
      'How do I test code that uses etcd? Can my own program connect to the simulator? How do I test failover in my app?',
  },
  'guide/test-your-application#vitest-and-jest': {
    keywords: 'JavaScript tests, TypeScript tests, Node.js client',
  },
  'guide/test-your-application#pytest': { keywords: 'Python client, Python tests' },
  'guide/test-your-application#go': { keywords: 'Golang client, Golang tests' },
  'guide/test-your-application#junit': { keywords: 'Java client, Java tests' },
  'guide/test-your-application#load-fixtures': { keywords: 'preload test data, initial keys' },
  'guide/test-your-application#reset-the-cluster-and-skip-time': {
    keywords: 'clean state between tests, fast-forward in a test',
  },
  'guide/time-travel': {
    keywords: 'undo, go back in time, slow motion, step by step, replay',
    questions:
      'How do I undo a mistake? How do I slow down the animation? Can I go back and try something else?',
  },
  'guide/time-travel#control-the-speed': {
    keywords: 'animation too fast, slow down, slow motion, fast-forward',
  },
  'guide/time-travel#set-a-breakpoint': {
    keywords: 'pause automatically, stop when something happens',
  },
  'guide/time-travel#see-messages-over-time': {
    keywords: 'sequence diagram, message flow, Lamport diagram',
  },
  'guide/write-a-lesson': {
    keywords: 'custom lesson, author a tutorial, create course material, interactive exercise',
    questions: 'How do I create my own lesson? Can I add my own questions?',
  },
  'reference/cli': {
    keywords: 'CLI options, command-line arguments, startup flags, change the port',
  },
  'reference/compatibility': {
    keywords:
      'supported etcd versions, differences from real etcd, how realistic is the simulation, unsupported features',
    questions: 'Is this real etcd?',
  },
  'reference/conditions': { keywords: 'condition syntax, wait until, breakpoint expressions' },
  'reference/file-formats': { keywords: 'supported files, import a file, JSON structure' },
  'reference/lesson-format': { keywords: 'lesson file syntax, write a quiz, translate a lesson' },
  'reference/limits': {
    keywords: 'playground limits, maximum file size, most members in a simulation',
  },
  'reference/links': { keywords: 'URL parameters, deep link, link to a lesson step' },
  'reference/play': {
    keywords: 'simulator commands, list of faults, simulate packet loss, simulate traffic',
  },
  'reference/privacy': {
    keywords: 'is my data uploaded, tracking, cookies, delete my stored data, redact secrets',
  },
  'reference/puzzle-format': {
    keywords: 'create my own puzzle, custom challenge, puzzle file syntax',
  },
  'reference/raft-protocol': {
    keywords: 'test my Raft in Rust or Java, other programming languages, checker protocol',
  },
  'reference/scenario-format': {
    keywords: 'script an experiment, automate a simulation, .play file syntax',
  },
  'reference/shell': { keywords: 'supported Linux commands, bash syntax, Unix tools' },
  'reference/shortcuts': { keywords: 'hotkeys, key bindings, use without a mouse' },
  'reference/test-api': {
    keywords: 'control the cluster from code, JavaScript API, HTTP control API',
  },
  'guide/share-and-embed#save-a-file': { keywords: 'save my work' },
};
