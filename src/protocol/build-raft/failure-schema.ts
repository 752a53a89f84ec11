/** Validates a failure from outside. Unknown fields are allowed, so the format can grow. */

import * as v from 'valibot';

import { RULE_STEPS, type Failure } from '#protocol/build-raft/verdict.ts';
import { BLAME_ACTIONS, MAX_BLAMED_LINES } from '#protocol/build-raft/trace.ts';

const MEMBERS_MAX = 9;

const text = v.string();
const number = v.pipe(v.number(), v.finite());
const integer = v.pipe(v.number(), v.integer());
const anyObject = v.object({});
const line = v.optional(integer);
const tagged = <const Type extends string, const Entries extends v.ObjectEntries>(
  type: Type,
  entries: Entries,
): v.ObjectSchema<Entries & { type: v.LiteralSchema<Type, undefined> }, undefined> =>
  v.object({ ...entries, type: v.literal(type) });

const request = v.object({
  clientId: text,
  seq: integer,
  operation: v.variant('type', [
    v.object({ type: v.picklist(['put', 'append']), key: text, value: text }),
    tagged('get', { key: text }),
  ]),
});
const reply = v.variant('ok', [
  v.object({ ok: v.literal(true), value: text }),
  v.object({ ok: v.literal(false), leaderId: v.nullish(text) }),
]);
const message = v.object({ type: text });
const snapshot = v.object({ index: integer, term: integer, store: v.record(text, text) });

const persistent = v.object({
  currentTerm: integer,
  votedFor: v.nullable(text),
  log: v.pipe(v.array(v.object({ term: integer, command: v.nullable(request) })), v.nonEmpty()),
  snapshot: v.optional(snapshot),
  extra: anyObject,
});
const state = v.object({
  persistent,
  volatile: v.object({
    role: v.picklist(['follower', 'candidate', 'leader']),
    leaderId: v.nullable(text),
    commitIndex: integer,
    lastApplied: integer,
    nextIndex: anyObject,
    matchIndex: anyObject,
    extra: anyObject,
  }),
});

const handlerEvent = v.variant('type', [
  tagged('start', {}),
  tagged('timer', { name: text }),
  tagged('message', { from: text, message }),
  tagged('request', { request }),
  tagged('persisted', { tag: number }),
]);
const effect = v.variant('type', [
  tagged('send', { line, to: text, message }),
  tagged('setTimer', { line, name: text, ms: number }),
  tagged('cancelTimer', { line, name: text }),
  tagged('apply', { line, index: integer }),
  tagged('reply', { line, clientId: text, seq: integer, reply }),
  tagged('debug', { line, text }),
  tagged('restore', { line, snapshot }),
  tagged('persist', { line }),
  tagged('persistLater', { line, tag: number }),
]);

const when = { id: integer, at: number };
const event = v.variant('type', [
  tagged('handler', {
    ...when,
    member: text,
    event: handlerEvent,
    cause: v.optional(integer),
    before: state,
    after: state,
    effects: v.array(effect),
    trace: v.optional(v.object({ lines: v.array(integer) })),
    disk: v.optional(persistent),
  }),
  tagged('crash', { ...when, member: text, disk: v.optional(persistent) }),
  tagged('invoke', { ...when, request }),
  tagged('response', { ...when, request, reply, member: text, cause: integer }),
]);

function membersOf(one: v.InferOutput<typeof event>): string[] {
  if (one.type === 'invoke') return [];
  if (one.type !== 'handler') return [one.member];
  const receivers = one.effects.flatMap((each) => (each.type === 'send' ? each.to : []));
  return [one.member, ...receivers, ...(one.event.type === 'message' ? [one.event.from] : [])];
}

const run = v.pipe(
  v.object({
    members: v.pipe(v.array(text), v.nonEmpty(), v.maxLength(MEMBERS_MAX)),
    events: v.pipe(v.array(event), v.nonEmpty()),
    gapsAfter: v.optional(v.array(integer)),
  }),
  v.check(({ members, events }) => events.flatMap(membersOf).every((id) => members.includes(id))),
  v.check(({ events }) => new Set(events.map(({ id }) => id)).size === events.length),
);

const problem = v.object({
  kind: text,
  detail: text,
  line,
  stack: v.optional(v.array(v.object({ name: text, line: integer }))),
  debug: v.optional(v.array(text)),
});
const fact = v.object({
  kind: text,
  values: v.record(text, v.union([text, number])),
  event: v.optional(integer),
});

const failure = v.object({
  step: v.picklist([1, 2, 3, 4, 5, 6, 7]),
  test: text,
  seed: integer,
  violation: v.object({
    rule: v.picklist(Object.keys(RULE_STEPS)),
    facts: v.array(fact),
    members: v.array(text),
    indexes: v.array(integer),
    problem: v.optional(problem),
  }),
  run,
  blame: v.optional(
    v.object({
      event: integer,
      member: text,
      line: integer,
      action: v.picklist(BLAME_ACTIONS),
      subject: text,
      value: v.optional(text),
      lines: v.pipe(v.array(integer), v.maxLength(MAX_BLAMED_LINES)),
    }),
  ),
  eventsBeforeShrinking: integer,
  omittedEvents: v.optional(integer),
  isUnrepeatable: v.optional(v.boolean()),
});

export const isFailure = (value: unknown): value is Failure => v.is(failure, value);
