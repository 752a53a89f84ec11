// A correct solution to all seven steps, driven by one timer that ticks. Replication is stop-and-wait in batches, with its
// own message format: a snapshot travels together with the entries after it. Entries are applied late, on the next tick,
// and the log is compacted every time. Every handler saves the state, whether or not it has changed.
const TICK_MS = 15;
const HEARTBEAT_TICKS = 10;
const ELECTION_TICKS = 50;
const BATCH_SIZE = 32;
const APPLIES_PER_TICK = 8;

/** A view of the persistent log that takes absolute indexes. */
class Log {
  constructor(disk) {
    this.disk = disk;
  }

  get base() {
    return this.disk.snapshot?.index ?? 0;
  }

  get end() {
    return this.base + this.disk.log.length - 1;
  }

  at(index) {
    return this.disk.log[index - this.base];
  }

  after(index, count = Infinity) {
    return this.disk.log.slice(index - this.base + 1).slice(0, count);
  }

  /** Compacted entries are committed, so they match those of any current leader. */
  matches(index, term) {
    return index < this.base || this.at(index)?.term === term;
  }

  put(index, entry) {
    if (!this.matches(index, entry.term)) this.disk.log.splice(index - this.base, Infinity, entry);
  }

  rebase(snapshot) {
    const rest = this.matches(snapshot.index, snapshot.term) ? this.after(snapshot.index) : [];
    this.disk.snapshot = snapshot;
    this.disk.log = [{ term: snapshot.term, command: null }, ...rest];
  }
}

class Member {
  constructor(state, ctx) {
    this.ctx = ctx;
    this.disk = state.persistent;
    this.memory = state.volatile;
    this.own = state.volatile.extra;
    this.log = new Log(state.persistent);
    // This saves the state as the handler leaves it, so it may come first.
    ctx.persist();
  }

  get isLeader() {
    return this.memory.role === 'leader';
  }

  hasQuorum(test) {
    return 2 * (1 + this.ctx.peers.filter(test).length) > this.ctx.peers.length + 1;
  }

  send(to, type, fields) {
    this.ctx.send(to, { type, epoch: this.disk.currentTerm, ...fields });
  }

  start() {
    Object.assign(this.own, { supporters: {}, links: {}, results: {} });
    if (this.disk.snapshot) this.restore();
    this.postponeElection();
    this.ctx.setTimer('tick', 1 + TICK_MS * this.ctx.random());
  }

  tick() {
    this.ctx.setTimer('tick', TICK_MS);
    this.applySome();
    if (this.isLeader) {
      for (const peer of this.ctx.peers) if (++this.own.links[peer].age >= HEARTBEAT_TICKS) this.sync(peer);
    } else if (--this.own.ticksLeft === 0) {
      this.campaign();
    }
  }

  receive(from, message) {
    if (message.epoch < this.disk.currentTerm) return this.send(from, 'outdated');
    if (message.epoch > this.disk.currentTerm) this.enter(message.epoch, 'follower', null);
    if (message.type === 'elect') this.onElect(from, message);
    else if (message.type === 'support' && this.memory.role === 'candidate') this.onSupport(from);
    else if (message.type === 'sync') this.onSync(from, message);
    else if (message.type === 'synced' && this.isLeader) this.onSynced(from, message);
  }

  request(command) {
    if (!this.isLeader) return this.ctx.reply(command, { ok: false, leaderId: this.memory.leaderId });
    this.disk.log.push({ term: this.disk.currentTerm, command });
    for (const peer of this.ctx.peers) if (!this.own.links[peer].isBusy) this.sync(peer);
  }

  // Elections

  postponeElection() {
    this.own.ticksLeft = Math.floor(ELECTION_TICKS * (1 + this.ctx.random()));
  }

  enter(currentTerm, role, votedFor) {
    if (this.isLeader) this.postponeElection();
    Object.assign(this.disk, { currentTerm, votedFor });
    Object.assign(this.memory, { role, leaderId: null });
  }

  campaign() {
    this.enter(this.disk.currentTerm + 1, 'candidate', this.ctx.id);
    this.own.supporters = {};
    this.postponeElection();
    for (const peer of this.ctx.peers) this.send(peer, 'elect', { last: [this.log.end, this.log.at(this.log.end).term] });
  }

  /** A refusal is silent. */
  onElect(from, { last: [index, term] }) {
    const ownTerm = this.log.at(this.log.end).term;
    if (term < ownTerm || (term === ownTerm && index < this.log.end)) return;
    this.disk.votedFor ??= from;
    if (this.disk.votedFor !== from) return;
    this.postponeElection();
    this.send(from, 'support');
  }

  onSupport(from) {
    this.own.supporters[from] = true;
    if (!this.hasQuorum((peer) => this.own.supporters[peer])) return;
    Object.assign(this.memory, { role: 'leader', leaderId: this.ctx.id });
    for (const peer of this.ctx.peers) {
      this.own.links[peer] = { cursor: this.log.end, stored: 0, stride: 1, serial: 0 };
      this.sync(peer);
    }
  }

  // Replication

  sync(peer) {
    const link = Object.assign(this.own.links[peer], { isBusy: true, age: 0 });
    const index = Math.max(link.cursor, this.log.base);
    this.send(peer, 'sync', {
      serial: ++link.serial,
      image: link.cursor < this.log.base ? this.disk.snapshot : undefined,
      anchor: [index, this.log.at(index).term],
      items: this.log.after(index, BATCH_SIZE).map(({ term, command }) => [term, command]),
      decided: this.memory.commitIndex,
    });
  }

  onSync(from, { serial, image, anchor: [index, anchorTerm], items, decided }) {
    Object.assign(this.memory, { role: 'follower', leaderId: from });
    this.postponeElection();
    if (image && image.index > this.memory.lastApplied) {
      this.log.rebase(image);
      this.restore();
    }
    if (!this.log.matches(index, anchorTerm)) return this.send(from, 'synced', { serial, stored: null });
    for (const [term, command] of items) this.log.put(++index, { term, command });
    this.memory.commitIndex = Math.max(this.memory.commitIndex, Math.min(decided, index));
    this.send(from, 'synced', { serial, stored: index });
  }

  onSynced(from, { serial, stored }) {
    const { links } = this.own;
    const link = links[from];
    if (stored !== null) {
      link.cursor = link.stored = Math.max(link.stored, stored);
      const isDecided = this.log.at(stored)?.term === this.disk.currentTerm && this.hasQuorum((peer) => links[peer].stored >= stored);
      if (isDecided) this.memory.commitIndex = Math.max(this.memory.commitIndex, stored);
    }
    if (serial !== link.serial) return;
    if (stored === null) {
      // Followers give no hints, so back up twice as far each time.
      link.cursor = Math.max(link.stored, link.cursor - link.stride);
      link.stride *= 2;
    }
    link.isBusy = false;
    if (link.cursor < this.log.end) this.sync(from);
  }

  // The state machine

  applySome() {
    const { memory, ctx } = this;
    const { results } = this.own;
    const index = Math.min(memory.commitIndex, memory.lastApplied + APPLIES_PER_TICK);
    while (memory.lastApplied < index) {
      const { command } = this.log.at(++memory.lastApplied);
      if (command.seq > (results[command.clientId]?.[0] ?? 0)) results[command.clientId] = [command.seq, ctx.apply(memory.lastApplied)];
      const [seq, value] = results[command.clientId];
      if (this.isLeader && seq === command.seq) ctx.reply(command, { ok: true, value });
    }
    if (ctx.maxLog !== null && index > this.log.base) {
      this.log.rebase({ index, term: this.log.at(index).term, store: ctx.dump(), extra: { ...results } });
    }
  }

  restore() {
    const { snapshot } = this.disk;
    this.ctx.restore(snapshot);
    this.own.results = { ...snapshot.extra };
    this.memory.lastApplied = snapshot.index;
    this.memory.commitIndex = Math.max(this.memory.commitIndex, snapshot.index);
  }
}

export const onStart = (state, ctx) => new Member(state, ctx).start();
export const onTimer = (state, ctx) => new Member(state, ctx).tick();
export const onMessage = (state, ctx, from, message) => new Member(state, ctx).receive(from, message);
export const onClientRequest = (state, ctx, request) => new Member(state, ctx).request(request);
