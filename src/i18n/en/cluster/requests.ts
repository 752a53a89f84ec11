/** English sentences for the records of the user's requests. */

import type {
  DownCause,
  FailureKind,
  Obstacle,
  RequestRecord,
  WriteResult,
} from '#protocol/request-record.ts';
import { RULE, type FactSentence } from '#i18n/fact-sentence.ts';
import type { MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';

const ENDINGS: Readonly<Record<FailureKind, string>> = {
  'timed-out': 'timed out',
  refused: 'was refused',
  disconnected: 'lost its connection',
  rejected: 'was rejected',
  canceled: 'was canceled',
  stopped: 'was stopped',
};

const CLIENT_SAW: Partial<Readonly<Record<FailureKind, string>>> = {
  'timed-out': 'saw only a timeout',
  disconnected: 'saw only a lost connection',
};

const DOWN: Readonly<Record<Exclude<DownCause, 'stopped'>, string>> = {
  crashed: 'crashed',
  removed: 'was removed from the cluster',
  wiped: 'was wiped',
  corrupt: 'exited on a corrupt disk',
  full: 'exited on a full disk',
  fsync: 'exited on a failed fsync',
};

/** Returns a clause without final punctuation. */
export function englishObstacle(obstacle: Obstacle, hasEnded: boolean): string {
  if (obstacle.type === 'error') return obstacle.text;
  const [is, has, cannot] = hasEnded ? ['was', 'had', 'could not'] : ['is', 'has', 'cannot'];
  if ('from' in obstacle) {
    const states = { 'cut-link': 'cut', 'lossy-link': 'losing messages', 'slow-link': 'slow' };
    return `the link from ${obstacle.from} to ${obstacle.to} ${is} ${states[obstacle.type]}`;
  }
  const member = 'isLeader' in obstacle ? `the leader, ${obstacle.member},` : obstacle.member;
  switch (obstacle.type) {
    case 'down':
      return `${member} ${obstacle.cause === 'stopped' ? `${is} not running` : DOWN[obstacle.cause]}`;
    case 'frozen':
      return `${member} ${is} frozen`;
    case 'unreachable':
      return `the connection to ${member} ${is} cut`;
    case 'not-serving':
      return `${member} ${has} not rejoined the cluster yet`;
    case 'majority-down':
      return `too many members ${hasEnded ? 'were' : 'are'} down`;
    case 'cut-off':
      return `${member} ${is} cut off from the majority`;
    case 'no-quorum':
      return `${member} ${cannot} reach a majority`;
    case 'no-leader':
      return `${member} ${has} no leader`;
    case 'leader-changed':
      return 'an election interrupted it';
    case 'slow-disk':
      return `${member} ${has} a slow disk`;
    case 'clock-rate':
      return `${member}’s clock ${is} running at the wrong rate`;
    case 'over-quota':
      return `the database ${is} over its quota`;
    case 'leader-unreachable':
      return `${member} ${cannot} reach the leader, ${obstacle.leader}`;
    case 'forward-lost':
      return `${member} forwarded it, but ${obstacle.leader} ${has} not received it`;
  }
}

/** Returns a sentence. A member's name keeps its case. */
export const englishObstacleSentence = (obstacle: Obstacle, hasEnded: boolean): string =>
  `${englishObstacle(obstacle, hasEnded).replace(/^(?:the|an|too) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;

const because = (reason: Obstacle | undefined, hasEnded = true): string =>
  reason === undefined ? '' : `: ${englishObstacle(reason, hasEnded)}`;

function resultText({ type, problem }: WriteResult, reason: Obstacle | undefined): string {
  if (type === 'unlogged') return `never entered a log${because(reason)}`;
  if (type === 'lost') return 'was lost: a new leader took over without it';
  if (problem === undefined) return 'was committed after all: it reached a majority';
  return problem.type === 'error'
    ? `was committed, but changed nothing: ${problem.text.replace('etcdserver: ', '')}`
    : 'was committed, but its comparison failed';
}

/** A request has no label if the run was restored while it was in progress. */
export function englishRequestName(label: string, code: MarkCode): string {
  if (label === '') return 'request';
  if (/^watch (?!-)/.test(label)) return `watch on ${code(label.slice('watch '.length))}`;
  return /^\S*[:/]/.test(label) ? `request to ${code(label)}` : code(briefLabel(label));
}

export function englishRequestRecord(fact: RequestRecord, code: MarkCode): FactSentence {
  const actor = `Your ${englishRequestName(fact.label, code)}`;
  switch (fact.type) {
    case 'request-waiting':
      return { actor, text: `is waiting${because(fact.reason, false)}` };
    case 'request-resumed':
      return { actor, text: `is connected now. It had to wait${because(fact.reason)}` };
    case 'request-failed':
      return { actor, text: `${ENDINGS[fact.kind]}${because(fact.reason)}` };
    case 'write-settled': {
      const saw = CLIENT_SAW[fact.kind] ?? 'never found out';
      const text = `${resultText(fact.result, fact.reason)}. The client ${saw}`;
      return { actor, text, rule: RULE.clients };
    }
    case 'read-stale': {
      const returned = fact.isCertain ? 'returned' : 'may have returned';
      return {
        actor,
        text: `${returned} stale data: ${fact.member} had not applied the latest write`,
      };
    }
  }
}
