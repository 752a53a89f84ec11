/** Puts a request and its result into a few words. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import type { PanelRequest, RequestInput } from '#protocol/panel-request.ts';
import type { FailureKind } from '#protocol/request-record.ts';
import { resultOf, shortened, type RequestResult } from '#web/features/client/request-result.ts';
import { optionFlags } from '#web/store/command-lines.ts';

const LABEL_MAX = 40;

const withoutFlags = (input: RequestInput): string =>
  `${input.method} ${input.key}${input.method === 'put' ? ` ${input.value}` : ''}`;

export const requestLabel = (input: RequestInput): string =>
  [withoutFlags(input), ...optionFlags(input)].join(' ');

export const shortRequestLabel = (input: RequestInput): string =>
  [shortened(withoutFlags(input), LABEL_MAX), ...optionFlags(input)].join(' ');

const lastClause = (error: string): string => error.replace(/^.*: /, '');

export function gistOf(
  result: RequestResult,
  kind: FailureKind | undefined,
  { client }: LocaleMessages,
): string {
  switch (result.type) {
    case 'ok':
      return client.ok;
    case 'keys':
      return result.count === undefined ? client.ok : client.keys(result.count);
    case 'no-key':
      return client.noKey;
    case 'stopped':
      return client.stopped;
    case 'deleted':
      return client.deleted(result.count);
    case 'value':
      return result.text || client.emptyValue;
    case 'error':
      return kind === 'timed-out' || kind === 'refused' || kind === 'disconnected'
        ? client.failures[kind]
        : lastClause(result.text);
  }
}

/** Returns what the client saw, together with what only the record knows. */
export function requestGist(request: PanelRequest, messages: LocaleMessages): string {
  const { client } = messages;
  const fact = request.record?.fact;
  const gist = gistOf(resultOf(request), fact && 'kind' in fact ? fact.kind : undefined, messages);
  if (fact?.type === 'write-settled') return `${gist} · ${client.outcomes[fact.result.type]}`;
  return fact?.type === 'read-stale' && fact.isCertain ? `${client.copies.stale} · ${gist}` : gist;
}
