/** Puts the events of a run into words. */

import type {
  ClientReply,
  ClientRequest,
  Effect,
  HandlerEvent,
} from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import { messageName } from '#web/features/build-raft/replay/drawing/message-views.ts';
import { entryText } from '#web/features/build-raft/replay/drawing/value-text.ts';
import type { RunViewerMessages } from '#i18n/en/run-viewer.ts';
import { shortenToFit } from '#base/text/shorten.ts';

const TEXT_MAX = 40;

const quoted = (text: string): string => JSON.stringify(shortenToFit(text, TEXT_MAX));

function requestText({ operation }: ClientRequest): string {
  const value = operation.type === 'get' ? '' : ` ${quoted(operation.value)}`;
  return `${operation.type} ${shortenToFit(operation.key, TEXT_MAX)}${value}`;
}

const replyText = (reply: ClientReply, { events }: RunViewerMessages): string =>
  reply.ok ? events.success(quoted(reply.value)) : events.tryAgain;

export function describeEvent(event: RunEvent, text: RunViewerMessages): string {
  const { events } = text;
  if (event.type === 'crash') return events.crash(event.member);
  if (event.type === 'invoke')
    return events.invoke(event.request.clientId, requestText(event.request));
  if (event.type === 'response')
    return events.receive(event.request.clientId, replyText(event.reply, text), event.member);
  const { member, event: trigger } = event;
  switch (trigger.type) {
    case 'start':
      return events.start(member);
    case 'timer':
      return events.timer(member, shortenToFit(trigger.name, TEXT_MAX));
    case 'message':
      return events.receive(member, messageName(trigger.message), trigger.from);
    case 'request':
      return events.request(member, requestText(trigger.request), trigger.request.clientId);
    case 'persisted':
      return events.persisted(member, trigger.tag);
  }
}

/** Returns the state of the request that most recently began or succeeded, if there is one. */
export function describeLatestRequest(
  events: readonly RunEvent[],
  { live }: RunViewerMessages,
): string | undefined {
  // After a rejection, the client tries again, so its request is still waiting.
  const event = events.findLast(
    (each) => each.type === 'invoke' || (each.type === 'response' && each.reply.ok),
  );
  if (event?.type === 'invoke') return live.waiting(requestText(event.request));
  if (event?.type !== 'response' || !event.reply.ok) return undefined;
  const { request, member, reply } = event;
  return request.operation.type === 'get'
    ? live.read(requestText(request), member, quoted(reply.value))
    : live.written(requestText(request), member);
}

/** Returns the changes that matter to Raft's rules, as short phrases. */
export function describeChanges(
  { member, before, after, effects }: HandlerRan,
  { changes }: RunViewerMessages,
): readonly string[] {
  const [old, { currentTerm, votedFor, log, snapshot }] = [before.persistent, after.persistent];
  const { role, commitIndex } = after.volatile;
  const isNewTerm = currentTerm !== old.currentTerm;
  const phrases: string[] = [];
  if (role !== before.volatile.role) phrases.push(changes.role[role](currentTerm));
  else if (isNewTerm) phrases.push(changes.term(currentTerm));
  if (votedFor !== null && votedFor !== member && (isNewTerm || votedFor !== old.votedFor))
    phrases.push(changes.vote(shortenToFit(votedFor, TEXT_MAX)));
  const differing = old.log.findIndex((entry, index) => {
    const other = log[index];
    return other === undefined || (other !== entry && entryText(other) !== entryText(entry));
  });
  if (differing >= 0) phrases.push(changes.truncate(differing));
  const restored = effects.findLast((effect) => effect.type === 'restore')?.snapshot.index;
  if (restored !== undefined) phrases.push(changes.restore(restored));
  else if (snapshot !== undefined && snapshot.index !== old.snapshot?.index)
    phrases.push(changes.snapshot(snapshot.index));
  // The recorded log also has the entries that arrived inside a snapshot.
  const kept = Math.max(differing >= 0 ? differing : old.log.length, (snapshot?.index ?? 0) + 1);
  if (log.length > kept) phrases.push(changes.append(kept, log.length - 1));
  if (commitIndex !== before.volatile.commitIndex) phrases.push(changes.commit(commitIndex));
  return phrases;
}

/** Returns the call as it would look in the student's code. */
export function handlerCall(event: HandlerEvent): string {
  switch (event.type) {
    case 'start':
      return 'onStart(state, ctx)';
    case 'timer':
      return `onTimer(state, ctx, ${quoted(event.name)})`;
    case 'message':
      return `onMessage(state, ctx, ${quoted(event.from)}, message)`;
    case 'request':
      return 'onClientRequest(state, ctx, request)';
    case 'persisted':
      return `onPersisted(state, ctx, ${event.tag})`;
  }
}

export function describeEffect(effect: Effect, text: RunViewerMessages): string {
  const { effects } = text;
  switch (effect.type) {
    case 'send':
      return effects.send(messageName(effect.message), effect.to);
    case 'reply':
      return effects.send(replyText(effect.reply, text), shortenToFit(effect.clientId, TEXT_MAX));
    case 'setTimer':
      return effects.setTimer(shortenToFit(effect.name, TEXT_MAX), Math.round(effect.ms));
    case 'cancelTimer':
      return effects.cancelTimer(shortenToFit(effect.name, TEXT_MAX));
    case 'apply':
      return effects.apply(effect.index);
    case 'restore':
      return effects.restore(effect.snapshot.index);
    case 'persist':
      return effects.persist;
    case 'persistLater':
      return effects.persistLater(effect.tag);
    case 'debug':
      return effect.text;
  }
}
