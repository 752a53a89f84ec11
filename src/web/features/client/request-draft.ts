/** Derives the request, its command and any warning from the form's contents. */

import type { RequestInput } from '#protocol/panel-request.ts';
import {
  hasMajority,
  isCutOff,
  requestTarget,
  targetedLine,
} from '#web/store/requests/request-target.ts';
import type { PlaygroundState, RequestDraft } from '#web/store/state.ts';

export function inputOf({ method, key, value, prefix, serializable }: RequestDraft): RequestInput {
  if (method === 'put') return { method, key, value };
  return method === 'get' ? { method, key, prefix, serializable } : { method, key, prefix };
}

export interface DraftPreview {
  readonly line: string;
  /** The first member that the request would be sent to. */
  readonly member: string | undefined;
  /** The reason why that member cannot serve the request. */
  readonly problem: 'down' | 'frozen' | 'cut-off' | 'no-majority' | undefined;
}

export function previewOf({
  frame,
  requestDraft,
  endpoint,
}: Pick<PlaygroundState, 'frame' | 'requestDraft' | 'endpoint'>): DraftPreview {
  const input = inputOf(requestDraft);
  const target = frame && requestTarget(frame, input, endpoint);
  const line = targetedLine(input, target);
  const member = target?.members[0];
  if (frame === undefined || member === undefined)
    return { line, member: undefined, problem: undefined };
  const preview = { line, member: member.name };
  if (member.life !== 'up')
    return { ...preview, problem: member.life === 'frozen' ? 'frozen' : 'down' };
  const needsQuorum = input.method !== 'get' || input.serializable !== true;
  if (!needsQuorum || !isCutOff(frame, member)) return { ...preview, problem: undefined };
  return { ...preview, problem: hasMajority(frame, member) ? 'cut-off' : 'no-majority' };
}
