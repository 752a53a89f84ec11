// Bugs that step 5 must catch, as exact text replacements in correct/example.ts.
import { LOGGED_READS, NO_OP, PRE_VOTE } from './styles.mjs';

export default [
  {
    name: 'step5-no-deduplication.ts',
    bug: 'Every copy of a write is applied.',
    edits: [
      ['request.seq > (sessions[request.clientId]?.seq ?? 0)', 'true'],
    ],
  },
  {
    name: 'step5-deduplicates-on-arrival.ts',
    bug: 'Only the leader checks for duplicates, against applied writes, before it appends.',
    edits: [
      ['request.seq > (sessions[request.clientId]?.seq ?? 0)', 'true'],
      ["  if (request.operation.type === 'get') {\n", "  const session = volatile.extra.sessions[request.clientId];\n  if (session?.seq >= request.seq) return session.seq === request.seq && ctx.reply(request, { ok: true, value: session.value });\n  if (request.operation.type === 'get') {\n"],
    ],
  },
  {
    name: 'step5-deduplicates-equal-seq.ts',
    bug: 'A late copy of an older request is applied again.',
    edits: [
      ['request.seq > (sessions[request.clientId]?.seq ?? 0)', 'request.seq !== sessions[request.clientId]?.seq'],
    ],
  },
  {
    name: 'step5-deduplicates-appends-only.ts',
    bug: 'A repeated put is applied again.',
    edits: [
      ['request.seq > (sessions[request.clientId]?.seq ?? 0)', "request.operation.type === 'put' || request.seq > (sessions[request.clientId]?.seq ?? 0)"],
    ],
  },
  {
    name: 'step5-duplicate-gets-current-value.ts',
    bug: "A repeated write gets the key's current value.",
    edits: [
      ["  if (volatile.role === 'leader' && seq === request.seq) ctx.reply(request, { ok: true, value });\n", "  if (volatile.role === 'leader' && seq === request.seq) ctx.reply(request, { ok: true, value: ctx.read(request.operation.key) });\n"],
    ],
  },
  {
    name: 'step5-duplicate-gets-no-reply.ts',
    bug: 'A repeated write is skipped without a reply.',
    edits: [
      ["=== 'leader' && seq === request.seq)", "=== 'leader' && isNew)"],
    ],
  },
  {
    name: 'step5-sessions-on-leader-only.ts',
    bug: 'Only the leader records sessions.',
    edits: [
      ['  const isNew =', "  if (volatile.role !== 'leader') return void ctx.apply(index);\n  const isNew ="],
    ],
  },
  {
    name: 'step5-new-leader-clears-sessions.ts',
    bug: 'A new leader starts with an empty session table.',
    edits: [
      ["  volatile.role = 'leader';\n", "  volatile.role = 'leader';\n  volatile.extra.sessions = {};\n"],
    ],
  },
  {
    name: 'step5-acknowledges-logged-duplicate.ts',
    bug: 'A leader acknowledges a repeated put that is in its log but not committed.',
    edits: [
      ["  if (request.operation.type === 'get') {\n", "  const isLogged = persistent.log.some(({ command }) => command?.clientId === request.clientId && command.seq === request.seq);\n  if (isLogged && request.operation.type === 'put') return ctx.reply(request, { ok: true, value: request.operation.value });\n  if (request.operation.type === 'get') {\n"],
    ],
  },
  {
    name: 'step5-local-reads.ts',
    bug: 'A leader answers reads without confirming its leadership.',
    edits: [
      ['hasMajority(ctx, (peer) => answered[peer] >= reads[0].round)', 'true'],
    ],
  },
  {
    name: 'step5-follower-reads.ts',
    bug: 'Followers answer reads from their own state machine.',
    edits: [
      ["  if (volatile.role !== 'leader') return ctx.reply", "  if (volatile.role === 'follower' && request.operation.type === 'get') return ctx.reply(request, { ok: true, value: ctx.read(request.operation.key) });\n  if (volatile.role !== 'leader') return ctx.reply"],
    ],
  },
  {
    name: 'step5-lease-reads.ts',
    bug: 'A leader trusts the replies to its last two heartbeats.',
    edits: [
      ['round: volatile.extra.round + 1 }', 'round: volatile.extra.round - 1 }'],
    ],
  },
  {
    name: 'step5-lease-reads-with-pre-vote.ts',
    bug: 'The same, in a solution with no-ops and pre-vote.',
    edits: [
      ...NO_OP,
      ...PRE_VOTE,
      ['round: volatile.extra.round + 1 }', 'round: volatile.extra.round - 1 }'],
    ],
  },
  {
    name: 'step5-read-confirmed-by-earlier-round.ts',
    bug: 'A read counts the replies to the heartbeat that preceded it.',
    edits: [
      ['round: volatile.extra.round + 1 }', 'round: volatile.extra.round }'],
    ],
  },
  {
    name: 'step5-read-confirmed-by-any-reply.ts',
    bug: 'Any reply that arrives after a read confirms it, however old it is.',
    edits: [
      ['  extra.answered[from] = Math.max(extra.answered[from], rpc.round);\n', '  extra.answered[from] = extra.round;\n'],
    ],
  },
  {
    name: 'step5-read-counts-duplicate-replies.ts',
    bug: 'A read counts replies instead of followers.',
    edits: [
      ['  extra.answered[from] = Math.max(extra.answered[from], rpc.round);\n', '  for (const read of extra.reads) if (rpc.round >= read.round) read.count = (read.count ?? 0) + 1;\n'],
      ['hasMajority(ctx, (peer) => answered[peer] >= reads[0].round)', '1 + (reads[0].count ?? 0) > (ctx.peers.length + 1) / 2'],
    ],
  },
  {
    name: 'step5-read-shares-pending-round.ts',
    bug: 'A read joins an earlier read whose confirmation is already under way.',
    edits: [
      ['round: volatile.extra.round + 1 }', 'round: volatile.extra.reads[0]?.round ?? volatile.extra.round + 1 }'],
    ],
  },
  {
    name: 'step5-read-value-taken-on-arrival.ts',
    bug: 'A new leader takes the value when the read arrives, before it has caught up.',
    edits: [
      ['reads.push({ request,', 'reads.push({ request, value: ctx.read(request.operation.key),'],
      ['const { request } = reads.shift()!;\n    ctx.reply(request, { ok: true, value: ctx.read(request.operation.key) });', 'const { request, value } = reads.shift()!;\n    ctx.reply(request, { ok: true, value });'],
    ],
  },
  {
    name: 'step5-read-does-not-wait-for-no-op.ts',
    bug: 'A new leader appends a no-op, but answers reads before it is committed.',
    edits: [
      ...NO_OP,
      ['  if (persistent.log[volatile.commitIndex].term !== persistent.currentTerm) return;\n', ''],
    ],
  },
  {
    name: 'step5-stale-rejection-confirms-read.ts',
    bug: 'A follower echoes the round of an AppendEntries from an earlier term, and rounds start over after a restart.',
    edits: [
      ['return answer(false, 0, 0);', 'return answer(false, 0, rpc.round);'],
    ],
  },
  {
    name: 'step5-logged-read-gets-session-value.ts',
    bug: "A read gets the result that the client's session has stored.",
    edits: [
      ...LOGGED_READS,
      ['  const isNew =', "  if (request.operation.type === 'get') return void (volatile.role === 'leader' && ctx.reply(request, { ok: true, value: sessions[request.clientId]?.value ?? ctx.read(request.operation.key) }));\n  const isNew ="],
    ],
  },
  {
    name: 'step5-read-waits-for-a-write.ts',
    bug: 'A new leader holds reads until it commits an entry of its own term, but never appends a no-op.',
    edits: [
      ['persistent.log.push({ term: persistent.currentTerm, command: null });', ';'],
    ],
  },
  {
    name: 'step5-no-op-condition-inverted.ts',
    bug: 'A read appends a no-op only if the log already has an entry of the current term.',
    edits: [
      ['lastEntry(raft).term < persistent.currentTerm', 'lastEntry(raft).term >= persistent.currentTerm'],
    ],
  },
  {
    name: 'step5-never-commits-a-single-entry.ts',
    bug: 'The commit loop starts one index too late. A repeated write hides this, but a read waits forever for its no-op.',
    edits: [
      ['let n = volatile.commitIndex + 1;', 'let n = volatile.commitIndex + 2;'],
    ],
  },
  {
    name: 'step5-forwarding-read-id-is-client.ts',
    bug: 'A read index is matched to a read by its client alone.',
    base: 'forwarding.ts',
    edits: [
      ['if (same(read.request, m.id))', 'if (read.request.clientId === m.id.clientId)'],
    ],
  },
  {
    name: 'step5-forwarding-reads-before-no-op.ts',
    bug: 'A new leader gives followers a read index before it has committed in its term.',
    base: 'forwarding.ts',
    edits: [
      ['    if (persistent.log[volatile.commitIndex].term !== m.term) return;\n', '    const isReady = persistent.log[volatile.commitIndex].term === m.term;\n'],
      ['({ asker, id, probe }) => {\n', '({ asker, id, probe }) => {\n      if (asker === ctx.id && !isReady) return true;\n'],
    ],
  },
  {
    name: 'step5-forwarding-asks-once.ts',
    bug: 'A member asks for a read index only for the first attempt of a read.',
    base: 'forwarding.ts',
    edits: [
      ['if (!extra.reads.some((read) => same(read.request, request))) extra.reads.push({ request });', 'if (extra.reads.some((read) => same(read.request, request))) return;\n  extra.reads.push({ request });'],
    ],
  },
  {
    name: 'step5-forwarding-waits-for-commit-only.ts',
    bug: 'A follower answers a read once the read index is committed, but not yet applied.',
    base: 'forwarding.ts',
    edits: [
      ['index > volatile.lastApplied) return true', "index > (volatile.role === 'leader' ? volatile.lastApplied : volatile.commitIndex)) return true"],
    ],
  },
  {
    name: 'step5-forwarding-index-for-all-reads.ts',
    bug: 'A read index serves every waiting read of the follower.',
    base: 'forwarding.ts',
    edits: [
      ['if (same(read.request, m.id)) read.index', 'if (node.volatile.extra.reads.some((one) => same(one.request, m.id))) read.index'],
    ],
  },
];
