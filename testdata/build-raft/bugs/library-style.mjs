// Bugs in pre-vote, follower reads and retries, as exact text replacements in correct/library-style.ts. An issue number
// names the public report that a bug is modeled on.

const bugs = [
  {
    name: 'step3-pre-vote-ignores-lower-term.ts',
    bug: 'A pre-vote from a lower term is dropped instead of refused, so its sender never learns the term (etcd #8501).',
    edits: [["    if (m.type === 'PreVote') ctx.send(from, { type: 'PreVoteReply', term, granted: false });\n", '']],
  },
  {
    name: 'step5-follower-read-before-no-op.ts',
    bug: 'A new leader waits for its no-op before its own reads, but not before it gives out a read index (tikv #6340).',
    edits: [['index: Math.max(commitIndex, x.noOpIndex)', 'index: origin === ctx.id ? Math.max(commitIndex, x.noOpIndex) : commitIndex']],
  },
  {
    name: 'step5-read-replies-by-order.ts',
    bug: 'A follower matches read indexes to its reads by order instead of by ID (redisraft #26).',
    edits: [['x.asked.findIndex((read) => read.id === id)', 'x.asked.length > 0 ? 0 : -1']],
  },
  {
    name: 'step5-read-tag-reused.ts',
    bug: 'A confirmation round is tagged with the ID of the read, which a duplicate request reuses (etcd #20418).',
    edits: [['  const tag = newId(s);\n', '  const tag = `${origin}/${id}`;\n  if (x.confirming.some((read) => read.tag === tag)) return;\n']],
  },
  {
    name: 'step3-ignores-outdated-leader.ts',
    bug: 'A member with a higher term never tells the leader, and its pre-votes are refused, so it cannot rejoin.',
    edits: [
      ["    if (m.type === 'AppendEntries') ctx.send(from, { type: 'Outdated', term });\n", ''],
    ],
  },
  {
    name: 'step3-pre-vote-refusal-term-ignored.ts',
    bug: 'The term of a refused pre-vote is not adopted.',
    edits: [
      ["(m.type === 'PreVoteReply' && m.granted)", "m.type === 'PreVoteReply'"],
    ],
  },
  {
    name: 'step3-pre-vote-refusal-echoes-term.ts',
    bug: 'A refusal of an old pre-vote carries the term of the request.',
    edits: [
      ["{ type: 'PreVoteReply', term, granted: false }", "{ type: 'PreVoteReply', term: m.term - 1, granted: false }"],
    ],
  },
  {
    name: 'step3-vote-trusts-pre-vote.ts',
    bug: 'Logs are compared for the pre-vote only.',
    edits: [
      ['(p.votedFor ?? from) === from && isUpToDate', '(p.votedFor ?? from) === from'],
    ],
  },
  {
    name: 'step1-pre-vote-needs-free-vote.ts',
    bug: 'A member that has voted in its term refuses pre-votes for the next one.',
    edits: [
      ['m.term > term && !hasLeader', 'm.term > term && (p.votedFor ?? from) === from && !hasLeader'],
    ],
  },
  {
    name: 'step1-pre-vote-counted-as-vote.ts',
    bug: 'A candidate counts a late pre-vote as a vote.',
    edits: [
      ["    case 'PreVoteReply':\n", "    case 'PreVoteReply':\n      if (v.role === 'candidate' && m.granted && add(x.votes, from) && isQuorum(ctx, x.votes)) return lead(s, ctx);\n"],
    ],
  },
  {
    name: 'step1-pre-vote-sent-once.ts',
    bug: 'A member asks for pre-votes only once per term.',
    edits: [
      ['} else if (x.idle >= x.timeout) {', '} else if (x.idle >= x.timeout && x.preVotes === null) {'],
    ],
  },
  {
    name: 'step3-pre-vote-one-per-term.ts',
    bug: 'A member grants only one pre-vote per term, and its own counts.',
    edits: [
      ['    x.preVotes = [];\n', '    x.preVotes = [];\n    (x.promised ??= {})[p.currentTerm + 1] ??= ctx.id;\n'],
      ['!hasLeader && isUpToDate;', '!hasLeader && isUpToDate && ((x.promised ??= {})[m.term] ??= from) === from;'],
    ],
  },
  {
    name: 'step5-read-ids-restart.ts',
    bug: 'Read IDs start over after a restart.',
    edits: [
      ['`${s.persistent.extra.starts}.${++s.volatile.extra.ids}`', '`${++s.volatile.extra.ids}`'],
    ],
  },
  {
    name: 'step5-read-id-is-client.ts',
    bug: 'A read is identified by its client alone.',
    edits: [
      ['const id = newId(s);', 'const id = request.clientId;'],
    ],
  },
  {
    name: 'step5-read-id-is-seq.ts',
    bug: 'A read is identified by its sequence number alone.',
    edits: [
      ['const id = newId(s);', 'const id = request.seq;'],
    ],
  },
  {
    name: 'step5-read-waits-for-commit-only.ts',
    bug: 'A read waits for the commit index instead of the applied index.',
    edits: [
      ['if (v.lastApplied < index) return true;', 'if (v.commitIndex < index) return true;'],
    ],
  },
  {
    name: 'step5-follower-caps-read-index.ts',
    bug: 'A follower lowers the read index to the end of its own log.',
    edits: [
      ['[0].request, index });', '[0].request, index: Math.min(index, s.persistent.log.length - 1) });'],
    ],
  },
  {
    name: 'step5-read-index-answers-all.ts',
    bug: 'One read index serves all waiting reads, even those that arrived after it was requested.',
    edits: [
      ['  x.ready.push({ request: x.asked.splice(position, 1)[0].request, index });', '  for (const { request } of x.asked.splice(0)) x.ready.push({ request, index });'],
    ],
  },
  {
    name: 'step5-follower-read-unconfirmed.ts',
    bug: 'The leader gives followers a read index without confirming its leadership.',
    edits: [
      ["v.role === 'leader' && confirmRead(s, ctx, from, m.id)", "v.role === 'leader' && ctx.send(from, { type: 'ReadIndexReply', term, id: m.id, index: Math.max(v.commitIndex, x.noOpIndex) })"],
    ],
  },
  {
    name: 'step5-confirmation-releases-later-reads.ts',
    bug: 'A confirmed read also releases those that arrived after it.',
    edits: [
      ['confirming.splice(0, position + 1)', 'confirming.splice(0)'],
    ],
  },
  {
    name: 'step5-confirmations-counted-twice.ts',
    bug: 'Duplicate confirmations count as different members.',
    edits: [
      ['add(confirming[position].acks, from);', 'confirming[position].acks.push(from);'],
    ],
  },
  {
    name: 'step5-read-joins-open-round.ts',
    bug: 'A read joins the confirmation round that is in progress.',
    edits: [
      ['  const tag = newId(s);\n', '  const tag = x.confirming.at(-1)?.tag ?? newId(s);\n'],
      ['confirming.findIndex((read) => read.tag === tag)', 'confirming.findLastIndex((read) => read.tag === tag)'],
    ],
  },
  {
    name: 'step5-reads-survive-leadership.ts',
    bug: 'Unconfirmed reads keep their read index until the member leads again.',
    edits: [
      ['  v.extra.confirming = [];\n', ''],
    ],
  },
  {
    name: 'step5-read-index-is-applied.ts',
    bug: 'The read index is the applied index, although a follower may have applied more.',
    edits: [
      ['Math.max(commitIndex, x.noOpIndex)', 'Math.max(s.volatile.lastApplied, x.noOpIndex)'],
    ],
  },
  {
    name: 'step5-confirms-any-term.ts',
    bug: 'A member confirms a leader of an earlier term.',
    edits: [
      ['  if (m.term < term) {\n', "  if (m.term < term) {\n    if (m.type === 'Confirm') ctx.send(from, { type: 'ConfirmReply', term: m.term, tag: m.tag });\n"],
    ],
  },
  {
    name: 'step5-read-retry-dropped.ts',
    bug: 'A retry of a waiting read is dropped, even after a change of leader.',
    edits: [
      ['  const id = newId(s);\n', '  if (v.extra.asked.some((read) => read.request.clientId === request.clientId && read.request.seq === request.seq)) return;\n  const id = newId(s);\n'],
    ],
  },
  {
    name: 'step5-one-confirmation-at-a-time.ts',
    bug: 'A confirmation round is never sent again, and later reads wait for it.',
    edits: [
      ['    askForConfirmation(s, ctx);\n  } else', '  } else'],
      ['acks: [] });\n  askForConfirmation(s, ctx);', 'acks: [] });\n  if (x.confirming.length === 1) askForConfirmation(s, ctx);'],
      ['id, index });\n  }\n', 'id, index });\n  }\n  askForConfirmation(s, ctx);\n'],
    ],
  },
  {
    name: 'step5-proposed-writes-never-forgotten.ts',
    bug: 'A leader drops a retry of a write that it has proposed, even if that entry was overwritten.',
    edits: [
      ['function propose(s, ctx, command) {\n', 'function propose(s, ctx, command) {\n  const proposed = (s.volatile.extra.proposed ??= {});\n  if (command !== null && proposed[command.clientId] === command.seq && s.volatile.extra.sessions[command.clientId]?.seq !== command.seq) return;\n  if (command !== null) proposed[command.clientId] = command.seq;\n'],
    ],
  },
  {
    name: 'step5-requester-confirms-round.ts',
    bug: 'The follower that asks for a read index counts as a confirmation, even for earlier reads.',
    edits: [
      ['acks: [] });\n', 'acks: [] });\n  if (origin !== ctx.id) onConfirmReply(s, ctx, origin, tag);\n'],
    ],
  },
  {
    name: 'step5-read-index-from-next-heartbeat.ts',
    bug: 'A follower takes its read index from the next AppendEntries, which may be an old one.',
    edits: [
      ["  else ctx.send(v.leaderId, { type: 'ReadIndex', term, id });\n", ''],
      ['  commit(s, ctx, Math.min(m.leaderCommit, index));\n', '  commit(s, ctx, Math.min(m.leaderCommit, index));\n  if (log[m.leaderCommit]?.term === term) for (const { id } of [...s.volatile.extra.asked]) onReadIndex(s, ctx, id, m.leaderCommit);\n'],
    ],
  },
  {
    name: 'step5-read-floor-from-first-leadership.ts',
    bug: 'Reads wait for the no-op of the first term that the member led.',
    edits: [
      ['  v.extra.noOpIndex = p.log.length;\n', '  v.extra.noOpIndex = p.log.length;\n  v.extra.readFloor ??= p.log.length;\n'],
      ['Math.max(commitIndex, x.noOpIndex)', 'Math.max(commitIndex, x.readFloor)'],
    ],
  },
  {
    name: 'step5-follower-acknowledges-by-index.ts',
    bug: 'A follower acknowledges a forwarded write once its index is applied, whatever is there by then.',
    edits: [
      ["return v.role === 'leader' && propose(s, ctx, m.request);", "if (v.role !== 'leader') return;\n      ctx.send(from, { type: 'Proposed', term, request: m.request, index: p.log.length });\n      return propose(s, ctx, m.request);\n    case 'Proposed':\n      return ((x.writes ??= {})[m.index] = m.request);"],
      ['    if (request === null) continue;\n', '    const own = v.extra.writes?.[v.lastApplied];\n    if (own && (own.clientId !== request?.clientId || own.seq !== request.seq)) ctx.reply(own, { ok: true, value: ctx.read(own.operation.key) });\n    if (request === null) continue;\n'],
    ],
  },
  {
    name: 'step5-confirms-with-fixed-quorum.ts',
    bug: 'A leader asks only its first peers for confirmation, whether or not they are reachable.',
    edits: [
      ['if (last) for (const peer of ctx.peers)', 'if (last) for (const peer of ctx.peers.slice(0, (ctx.peers.length + 1) >> 1))'],
    ],
  },
  {
    name: 'step5-busy-flag-survives-leadership.ts',
    bug: 'A leader that is deposed during a confirmation round never starts another.',
    edits: [
      ['  const tag = newId(s);\n', '  if (x.isConfirming) return;\n  x.isConfirming = true;\n  const tag = newId(s);\n'],
      ['  for (const { origin, id, index } of', '  s.volatile.extra.isConfirming = false;\n  for (const { origin, id, index } of'],
    ],
  },
  {
    name: 'step3-pre-vote-compares-length.ts',
    bug: 'A pre-vote compares the lengths of the logs only.',
    edits: [
      ['!hasLeader && isUpToDate;', '!hasLeader && m.lastLogIndex >= own.lastLogIndex;'],
    ],
  },
  {
    name: 'step3-pre-vote-for-next-term-only.ts',
    bug: 'A pre-vote is ignored unless it is for exactly the next term.',
    edits: [
      ['  const term = p.currentTerm;\n  if (m.term < term) {', "  const term = p.currentTerm;\n  if (m.type === 'PreVote' && m.term !== term + 1) return;\n  if (m.term < term) {"],
    ],
  },
  {
    name: 'step3-lease-hides-higher-term.ts',
    bug: 'A member that trusts a leader ignores all higher terms, except from a new leader.',
    edits: [
      ['  if (m.term > p.currentTerm && !isFuture)', "  if (m.term > p.currentTerm && v.leaderId !== null && m.type !== 'AppendEntries') return;\n  if (m.term > p.currentTerm && !isFuture)"],
    ],
  },
];

export default bugs.map((bug) => ({ ...bug, base: 'library-style.ts' }));
