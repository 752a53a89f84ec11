/** English sentences for the user's failed requests. */

import type {
  FailureKind,
  FailureReason,
  RequestFailureEvent,
  WriteFate,
} from '#protocol/request-failure.ts';
import { RULE, type FactSentence } from '#i18n/fact-sentence.ts';

const ENDINGS: Readonly<Record<FailureKind, string>> = {
  'timed-out': 'timed out',
  refused: 'was refused',
  disconnected: 'lost its connection',
  rejected: 'was rejected',
  canceled: 'was canceled',
  stopped: 'was stopped',
};

const FATES: Readonly<Record<WriteFate, string>> = {
  committed: 'was committed after all: it reached a majority',
  lost: 'was lost: a new leader took over without it',
};

const CLIENT_SAW: Partial<Readonly<Record<FailureKind, string>>> = {
  'timed-out': 'saw only a timeout',
  disconnected: 'saw only a lost connection',
};

function reasonText(reason: FailureReason): string {
  switch (reason.type) {
    case 'down':
      return `${reason.member} is not running`;
    case 'frozen':
      return `${reason.member} is frozen`;
    case 'unreachable':
      return `you cannot reach ${reason.member}`;
    case 'no-quorum':
      return `${reason.member} cannot reach a majority`;
    case 'no-leader':
      return `${reason.member} has no leader`;
    case 'slow-disk':
      return `${reason.member} is waiting for its disk`;
    case 'leader-unreachable':
      return `${reason.member} cannot reach its leader, ${reason.leader}`;
    case 'forward-lost':
      return `${reason.member} forwarded it, but ${reason.leader} did not receive it`;
    case 'error':
      return reason.text;
  }
}

/** A request has no label if the run was restored while it was in progress. */
export const englishRequestName = (label: string): string =>
  label.replace(/^watch (?!-)/, 'watch on ').replace(/^(?=\S*[:/])/, 'request to ') || 'request';

export function englishRequestFailure(fact: RequestFailureEvent): FactSentence {
  const actor = `Your ${englishRequestName(fact.label)}`;
  if (fact.type === 'write-settled') {
    const text = `${FATES[fact.fate]}. The client ${CLIENT_SAW[fact.kind] ?? 'never found out'}`;
    return { actor, text, rule: RULE.clients };
  }
  const reason = fact.reason === undefined ? '' : `: ${reasonText(fact.reason)}`;
  return { actor, text: `${ENDINGS[fact.kind]}${reason}` };
}
