/** English sentences for the records of the user's requests. */

import type {
  DownCause,
  FailureKind,
  Obstacle,
  RequestRecord,
  WriteResult,
} from '#protocol/request-record.ts';
import { RULE, type FactSentence } from '#i18n/fact-sentence.ts';
import { groupObstacles, type ObstacleGroup } from '#i18n/obstacle-groups.ts';
import { englishList } from '#i18n/en/cluster/list.ts';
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
export const englishObstacles = (obstacles: readonly Obstacle[], hasEnded: boolean): string =>
  groupObstacles(obstacles)
    .map((group) => clause(group, hasEnded))
    .join(', and ');

export const englishObstacle = (obstacle: Obstacle, hasEnded: boolean): string =>
  englishObstacles([obstacle], hasEnded);

function clause({ obstacle, count, members, ends }: ObstacleGroup, hasEnded: boolean): string {
  if (obstacle.type === 'error') return obstacle.text;
  const [was, are, have] = count > 1 ? ['were', 'are', 'have'] : ['was', 'is', 'has'];
  const [is, has, cannot] = hasEnded ? [was, 'had', 'could not'] : [are, have, 'cannot'];
  const names = englishList(members);
  if ('from' in obstacle) {
    const states = { 'cut-link': 'cut', 'lossy-link': 'losing messages', 'slow-link': 'slow' };
    const links = ends
      ? `the ${count > 1 ? 'links' : 'link'} from ${englishList(ends[0])} to ${englishList(ends[1])}`
      : `links between ${names}`;
    return `${links} ${is} ${states[obstacle.type]}`;
  }
  const member = 'isLeader' in obstacle ? `the leader, ${names},` : names;
  switch (obstacle.type) {
    case 'down':
      return `${member} ${obstacle.cause === 'stopped' ? `${is} not running` : DOWN[obstacle.cause].replace(/^was/, was)}`;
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
      return `${member} ${has} ${count > 1 ? 'slow disks' : 'a slow disk'}`;
    case 'clock-rate':
      return `${count > 1 ? `the clocks of ${member}` : `${member}’s clock`} ${is} running at ${obstacle.rate === undefined ? 'the wrong rate' : `${obstacle.rate}× speed`}`;
    case 'over-quota':
      return `the database ${is} over its quota`;
    case 'leader-unreachable':
      return `${member} ${cannot} reach the leader, ${obstacle.leader}`;
    case 'forward-lost':
      return `${member} forwarded it, but ${obstacle.leader} ${has} not received it`;
  }
}

/** Capitalizes an obstacle's clause. A member's name keeps its case. */
export const startSentence = (text: string): string =>
  text.replace(/^(?:the|an|too|links) /, (word) => word.charAt(0).toUpperCase() + word.slice(1));

export const englishObstacleSentence = (obstacle: Obstacle, hasEnded: boolean): string =>
  `${startSentence(englishObstacle(obstacle, hasEnded))}.`;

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
