/** Compares the diagnoses of real outages with what was done to each cluster. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { majorityOf } from '#base/majority.ts';
import { listFolder } from '#node/files/list-folder.ts';

interface Action {
  /** In seconds since midnight UTC. */
  readonly at: number;
  readonly what: string;
  readonly member: string;
}

interface Recording {
  readonly logs: Files;
  readonly health: string;
  readonly actions: readonly Action[];
  /** The members that have ever been voters. */
  readonly voters: readonly string[];
}

export const lastLines = (count: number) => (text: string) =>
  text
    .split('\n')
    .slice(-count - 1)
    .join('\n');

export const onlyWarnings = (text: string): string =>
  text.replaceAll(/^(?:\{"level":"info"|\S+ \S+ (?:[IN] \||INFO:)).*\n/gm, '');

/** The ways in which operators shorten a log. */
export const EXCERPTS: Readonly<Record<string, (text: string) => string>> = {
  whole: (text) => text,
  'last 100 lines': lastLines(100),
  'last 20 lines': lastLines(20),
  warnings: onlyWarnings,
};

const secondsOf = (clock: string): number => Date.parse(`1970-01-01T${clock.slice(0, 8)}Z`) / 1000;

export function readRecording(path: string): Recording {
  const truth = readFileSync(`${path}.truth`, 'utf8');
  const actions = [...truth.matchAll(/^(\S+) (start|KILL|TERM|STOP|removed) (node\d)/gm)].map(
    ([, clock = '', what = '', member = '']) => ({ at: secondsOf(clock), what, member }),
  );
  const logs = listFolder(path).map(
    (file) =>
      [file.replace('.gz', ''), gunzipSync(readFileSync(`${path}/${file}`)).toString()] as const,
  );
  return {
    logs: Object.fromEntries(logs),
    health: readFileSync(`${path}.health`, 'utf8'),
    actions,
    voters: [...new Set(truth.match(/node\d/g))].filter((one) => !truth.includes(`learner ${one}`)),
  };
}

/** Returns each member's last action. The logs of stopped members cannot show any later one. */
function stateSeenBy(files: Files, { actions }: Recording): Map<string, Action> {
  const stateAfter = (count: number) =>
    new Map(actions.slice(0, count).map((one) => [one.member, one]));
  const given = [...stateAfter(Infinity).values()].filter(({ member }) => `${member}.log` in files);
  // A process cannot log that it was killed.
  const seenBy = (last: Action): number =>
    last.what === 'start' ? Infinity : actions.indexOf(last) + Number(last.what !== 'KILL');
  return stateAfter(Math.max(...given.map(seenBy)));
}

/** An excerpt may know a member only by its ID. */
function nameOf({ member = '' }: Finding, { logs }: Recording): string {
  const signature = new RegExp(`(?:"local-member-id":"|starting member )${member}`);
  const file = member && Object.entries(logs).find(([, text]) => signature.test(text))?.[0];
  return file?.replace('.log', '') ?? member;
}

/** Peers may notice an exit this many seconds late, as after a power cut. */
const DELAY = 10;

function wrongDetails({ values }: Finding, { at, what }: Action): string[] {
  const lateness = (name: string): number => secondsOf(String(values[name])) - at;
  return Object.entries({
    time: Math.abs(lateness('downSince')) > DELAY || lateness('downSinceAtLeast') < -1,
    exit:
      'failedMember' in values || (what === 'TERM' ? 'killedMember' : 'stoppedMember') in values,
  }).flatMap(([name, isWrong]) => (isWrong ? name : []));
}

/** Returns the false statements about some logs, and the stopped members that no finding names. */
export function judge(files: Files, recording: Recording): { wrong: string[]; missed: string[] } {
  const result = resultOf(files);
  const findings =
    result.type === 'ok' ? result.diagnosis.findings.filter((one) => one.isOver !== true) : [];
  const state = stateSeenBy(files, recording);
  const isRunning = (name: string): boolean => state.get(name)?.what === 'start';
  const voters = recording.voters.filter((name) => state.get(name)?.what !== 'removed');
  const left = voters.filter(isRunning).length;
  const wrong = findings.flatMap((finding) => {
    const { rule, cause, values, isCertain } = finding;
    const name = nameOf(finding, recording);
    const last = state.get(name);
    const found: string[] = [];
    if (cause === 'no-quorum' && left >= majorityOf(voters.length)) found.push('quorum');
    if (
      values['left'] !== undefined &&
      (values['left'] !== left || values['size'] !== voters.length)
    )
      found.push('count');
    if (rule === 'member-down' || rule === 'peer-down')
      found.push(
        ...(last === undefined || ['start', 'removed'].includes(last.what)
          ? ['down']
          : wrongDetails(finding, last)),
      );
    else if (cause === 'network' && isCertain) found.push('network');
    return found.map((what) =>
      `${what}: ${isCertain ? 'certain' : 'uncertain'} ${rule} ${name}`.trim(),
    );
  });
  const hasWitness = Object.keys(files).some(
    (file) =>
      recording.actions.findLast(({ member }) => file === `${member}.log`)?.what === 'start',
  );
  const missed = [...state.values()].filter(
    ({ what, member }) =>
      hasWitness &&
      ['KILL', 'TERM'].includes(what) &&
      !findings.some((one) => nameOf(one, recording) === member),
  );
  return { wrong, missed: missed.map(({ member }) => member) };
}
