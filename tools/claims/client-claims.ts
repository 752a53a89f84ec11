/** Checks the results that are drawn beside clients, and the rows of a request history. */

import { fromUtf8 } from '#base/bytes.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import type { RequestRow } from '#protocol/examples.ts';
import { countUpTo, lastBetween } from '#runtime/explain/testing/witness.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { newestRelease } from '#sim/state/releases.ts';
import type { ClientShape } from '#web/features/cluster/drawing/client-layout.ts';
import { fieldChecker, isTrueText, type Wordings } from './checks.ts';
import type { Evidence } from './evidence.ts';

/** A drawn client can stand for several, such as `anna_1` and `anna_2`. */
const isNamed = (actual: string, drawn: string): boolean =>
  actual === drawn || (actual.startsWith(drawn) && /^_\d+$/.test(actual.slice(drawn.length)));

const clientsNamed = (name: string, run: Evidence): readonly ClientActor[] =>
  [...run.run.sim.core.clients.values()].filter((each) => isNamed(each.name, name));

interface Outcome {
  readonly client: string;
  readonly request: string | undefined;
  readonly run: Evidence;
}

/** Returns the output of a client's processes so far, oldest first. */
function outputOf({ client, run }: Omit<Outcome, 'request'>) {
  const all = run.witness.trace('process-output');
  // The trace has one wording for a broken connection, but the terminal prints the release's.
  const { brokenConnectionText } = clientRules(newestRelease(run.run.sim.core));
  return all
    .slice(0, countUpTo(all, run.at))
    .filter(({ actor }) => isNamed(run.name(actor), client))
    .map(({ at, event }) => ({
      at,
      text: fromUtf8(event.data).replace('transport is closing', brokenConnectionText),
      isError: event.stderr,
    }));
}

/** A command is listed once it is entered. Its process starts within this many µs. */
const START_MICROS = 1000;

const isEnteredAt = (at: number, client: string, run: Evidence): boolean =>
  lastBetween(run.witness.trace('process-started'), at, at + START_MICROS, ({ actor }) =>
    isNamed(run.name(actor), client),
  ) !== undefined;

const isBusy = (_: string[], { client, run }: Outcome): boolean =>
  clientsNamed(client, run).some(({ processes }) => processes.size > 0) ||
  isEnteredAt(run.at, client, run);

const hasSucceeded = (_: string[], { client, run }: Outcome): boolean =>
  run.lastTrace(
    'request-answered',
    ({ event }) => event.code === 0 && isNamed(run.name(event.client), client),
  ) !== undefined;

const hasEnded = (_: string[], { client, run }: Outcome): boolean =>
  run.lastTrace('process-exited', ({ actor }) => isNamed(run.name(actor), client)) !== undefined;

/** Returns whether every word of a result was printed, apart from those that the page adds. */
function wasPrinted(result: string, printed: string, run: Evidence): boolean {
  return result
    .replace(/ \(serializable\)$/, '')
    .split(/,? /)
    .every((word) => word === 'revision' || printed.includes(word) || run.member(word));
}

const RESULTS: Wordings<Outcome> = [
  [/^(?:waiting|watching|running)…$|^holds the lock$/, isBusy],
  [
    /^needs a leader$/,
    (_, { client, run }) =>
      clientsNamed(client, run).some(({ processes }) =>
        [...processes.keys()].some((name) => run.run.sim.core.held.has(name)),
      ),
  ],
  [/^frozen$/, (_, { client, run }) => clientsNamed(client, run).some(({ frozen }) => frozen)],
  [/^crashed$/, hasEnded],
  [/^not found$/, (parts, outcome) => hasSucceeded(parts, outcome) && hasEnded(parts, outcome)],
  [/^done$/, (parts, outcome) => hasEnded(parts, outcome) || outputOf(outcome).length > 0],
  [
    /^(.*)$/s,
    ([result = ''], outcome) => {
      const printed = outputOf(outcome).map(({ text }) => text);
      return (
        wasPrinted(result, printed.join(''), outcome.run) &&
        (result !== 'OK' || isAcknowledged(outcome))
      );
    },
  ],
];

/** Returns whether etcdctl printed OK for this very put, and not just for another one. */
function isAcknowledged({ client, request = '', run }: Outcome): boolean {
  const [, key, value] = /^put ([\w/]+) (\w+)$/.exec(request) ?? [];
  if (key === undefined || value === undefined) return true;
  return (
    run.lastTrace('process-started', ({ actor, event: { argv, process } }) => {
      const words = isNamed(run.name(actor), client) ? fromUtf8(argv) : '';
      if (!words.includes(key) || !words.includes(value)) return false;
      const printed = run.lastTrace(
        'process-output',
        ({ actor: own, event }) =>
          own === actor && event.process === process && fromUtf8(event.data) === 'OK\n',
      );
      return printed !== undefined;
    }) !== undefined
  );
}

const hasFailed = (outcome: Omit<Outcome, 'request'>): boolean =>
  outputOf(outcome).some(({ text, isError }) => isError || /canceled|errorCode/.test(text));

export const checkClient = fieldChecker<ClientShape>('client results', {
  state: ({ name: client, state, result }, { run }) => {
    if (state === 'idle') return undefined;
    if (state === 'frozen') return clientsNamed(client, run).some(({ frozen }) => frozen);
    if (state === 'pending') return isBusy([], { client, request: undefined, run });
    return result === 'crashed' || hasFailed({ client, run });
  },
  result: ({ name: client, request, result }, { run }) =>
    result === undefined ? undefined : isTrueText(RESULTS, result, { client, request, run }),
  name: 'subject',
  title: 'subject',
  request: 'subject',
  member: 'subject',
  box: 'layout',
  place: 'layout',
  lines: 'layout',
  link: 'layout',
  isHidden: 'layout',
  settled: 'layout',
});

/** The history shows times in tenths of a second. */
const isSameTenth = (a: number, b: number): boolean =>
  (a / 1e6).toFixed(1) === (b / 1e6).toFixed(1);

const isSilent = ({ state, result }: RequestRow): boolean =>
  state === 'pending' || result === 'not found' || result === 'done';

export const checkRequestRow = fieldChecker<RequestRow>('client results', {
  // A time beside a result says when that result arrived.
  at: (row, { run, verdicts }) => {
    const isTrue = isSilent(row)
      ? row.at <= run.at
      : outputOf({ client: row.client, run }).some(({ at }) => isSameTenth(at, row.at));
    verdicts.add('event times', 'request', isTrue, row, run.at);
  },
  sentAt: ({ client, sentAt, at }, { run, verdicts }) => {
    const isTrue = sentAt <= at && isEnteredAt(sentAt, client, run);
    verdicts.add('event times', 'sent', isTrue, { client, sentAt }, run.at);
  },
  result: ({ client, request, result }, { run }) =>
    isTrueText(RESULTS, result, { client, request, run }),
  state: ({ client, request, state }, { run }) => {
    if (state === 'idle') return undefined;
    return state === 'failed' ? hasFailed({ client, run }) : isBusy([], { client, request, run });
  },
  type: 'subject',
  client: 'subject',
  member: 'subject',
  request: 'subject',
});
