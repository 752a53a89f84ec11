/** Derives the request, its command and any warning from the form's contents. */

import type { RequestInput } from '#protocol/panel-request.ts';
import {
  hasMajority,
  isCutOff,
  needsQuorum,
  requestTarget,
  targetedLine,
} from '#web/store/requests/request-target.ts';
import { loginOf, type RunAsState } from '#web/store/run-as.ts';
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
  readonly problem: 'down' | 'removed' | 'frozen' | 'cut-off' | 'no-majority' | undefined;
}

export function previewOf(
  state: RunAsState & Pick<PlaygroundState, 'frame' | 'requestDraft' | 'endpoint'>,
): DraftPreview {
  const { frame, requestDraft, endpoint } = state;
  const input = { ...inputOf(requestDraft), login: loginOf(state) };
  const target = frame && requestTarget(frame, input, endpoint);
  const line = targetedLine(input, target);
  const member = target?.members[0];
  if (frame === undefined || member === undefined)
    return { line, member: undefined, problem: undefined };
  const preview = { line, member: member.name };
  if (member.ended === 'removed') return { ...preview, problem: 'removed' };
  if (member.life !== 'up')
    return { ...preview, problem: member.life === 'frozen' ? 'frozen' : 'down' };
  if (!needsQuorum(input) || !isCutOff(frame, member)) return { ...preview, problem: undefined };
  return { ...preview, problem: hasMajority(frame, member) ? 'cut-off' : 'no-majority' };
}
