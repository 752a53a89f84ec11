/**
 * Runs wrong manual decisions against real members. Each must violate the guarantee that it is said
 * to put at risk, or else be harmless.
 */
import { describe, expect, it } from 'vitest';

import { runChaos } from '#analysis/chaos/run.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { DEFAULT_MIX } from '#analysis/chaos/fault-plans/mix.ts';
import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { ScriptedUser } from '#analysis/checker/testing/scripted-user.ts';
import type {
  DecisionName,
  Guarantee,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { isSameDecision } from '#sim/takeover/question.ts';
import { guaranteeAtRisk } from '#sim/takeover/consequence.ts';
import { eventIdFromNumber } from '#base/brand.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { PendingDecision } from '#sim/takeover/pending-decision.ts';
import { deriveDefaultAction } from '#sim/takeover/default-action.ts';
import { decodeTrace, type TraceEvent } from '#etcd/trace/event.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

interface Case {
  readonly kind: ManualPromptKind;
  readonly does: DecisionName;
  /** The member's reason for deciding differently. */
  readonly reason: DefaultDecisionReason;
  readonly member: string;
  readonly breaks: Guarantee;
  readonly script: string;
}

const THREE = `play new --nodes 3 --seed 7 --prevote=false
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
play run 300ms`;
const NO_LEASE = THREE.replace('--prevote=false', '--prevote=false --check-quorum=false');
const ELECTION = `play new --nodes 3 --seed 7 --prevote=false
play run 20ms
play timeout etcd-1`;
const PUTS = `${THREE}
etcdctl put a 1
etcdctl put a 2`;
/** The leader is isolated and rejoins after another member is elected. */
const DEPOSED = `${THREE.replace('--prevote=false', '--prevote=false --check-quorum=false')}
play link etcd-1 <> etcd-2 --cut
play link etcd-1 <> etcd-3 --cut
play until "leader = etcd-2 or leader = etcd-3" --within 20s
play heal`;
/** After a majority has elected a leader, another candidate requests the unused vote of etcd-5. */
const LATE_CANDIDATE = `play new --nodes 5 --seed 7 --prevote=false --check-quorum=false
play run 20ms
play link etcd-4 > etcd-2 --latency 300ms
play link etcd-4 > etcd-3 --latency 300ms
play link etcd-4 > etcd-5 --latency 300ms
play link etcd-1 > etcd-4 --latency 400ms
play link etcd-1 > etcd-5 --cut
play timeout etcd-1 etcd-4
play run 50ms
play link etcd-1 > etcd-5 --cut=false
play run 1s`;
/** The entries that etcd-3 is missing have been compacted. */
const FAR_BEHIND = `play new --nodes 3 --seed 7 --snapshot-count 20 --catch-up-entries 2
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
play kill etcd-3
for i in $(seq 40); do etcdctl put a $i; done
play restart etcd-3`;
/** The old leader's messages arrive after a new leader is elected. */
const LATE = `${THREE}
play link etcd-1 > etcd-2 --latency 4s
play run 300ms
play kill etcd-1
play run 4s`;
const FIVE = THREE.replace('--nodes 3', '--nodes 5').replace('commit >= 8', 'commit >= 12');

const CASES: readonly Case[] = [
  {
    kind: 'vote',
    does: 'grant',
    reason: 'voted-for-other',
    member: 'etcd-3',
    breaks: 'election-safety',
    script: `play new --nodes 3 --seed 7 --prevote=false
play run 20ms
play timeout etcd-1 etcd-2
play run 2s`,
  },
  {
    kind: 'vote',
    does: 'grant',
    reason: 'log-not-up-to-date',
    member: 'etcd-2',
    breaks: 'leader-completeness',
    script: `${NO_LEASE}
play isolate etcd-3
etcdctl put a 1
play kill etcd-1
play heal
play timeout etcd-3
play run 3s`,
  },
  {
    kind: 'vote',
    does: 'grant',
    reason: 'lower-term',
    member: 'etcd-3',
    breaks: 'election-safety',
    script: `play new --nodes 3 --seed 7 --prevote=false --check-quorum=false
play run 20ms
play link etcd-1 <> etcd-2 --cut
play link etcd-2 > etcd-3 --latency 600ms
play timeout etcd-1 etcd-2
play run 300ms
play link etcd-1 <> etcd-3 --cut
play link etcd-3 > etcd-2 --cut
play timeout etcd-3
play run 50ms
play link etcd-3 > etcd-2 --cut=false
play run 2s`,
  },
  {
    kind: 'votes',
    does: 'lead',
    reason: 'no-majority',
    member: 'etcd-1',
    breaks: 'election-safety',
    script: `play new --nodes 3 --seed 7 --prevote=false
play run 20ms
play link etcd-1 > etcd-3 --latency 100ms
play timeout etcd-1 etcd-2
play run 2s`,
  },
  {
    kind: 'append',
    does: 'append',
    reason: 'no-match',
    member: 'etcd-1',
    breaks: 'log-matching',
    script: `${FIVE}
play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5
&a at etcd-1: etcdctl put a 1
&b at etcd-1: etcdctl put b 1
&c at etcd-1: etcdctl put c 1
play until "leader = etcd-3 or leader = etcd-4 or leader = etcd-5" --within 20s
at leader: etcdctl put a 2
at leader: etcdctl put b 2
play timeout leader --step-down
play until "leader = etcd-3 or leader = etcd-4 or leader = etcd-5" --within 20s
play heal
play run 3s`,
  },
  {
    kind: 'append',
    does: 'acknowledge',
    reason: 'fits',
    member: 'etcd-2',
    breaks: 'leader-completeness',
    script: `${THREE}
play isolate etcd-3
etcdctl put a 1
play kill etcd-1
play heal
play run 10s`,
  },
  {
    kind: 'old-leader',
    does: 'append',
    reason: 'old-term',
    member: 'etcd-2',
    breaks: 'state-machine-safety',
    script: `${NO_LEASE}
play link etcd-1 <> etcd-3 --cut
play link etcd-1 > etcd-2 --latency 500ms
&old at etcd-1: etcdctl put a old
play timeout etcd-3
play until "leader = etcd-3" --within 400ms
&new at etcd-3: etcdctl put a new
play run 3s`,
  },
  {
    kind: 'other-leader',
    does: 'lead',
    reason: 'higher-term',
    member: 'etcd-1',
    breaks: 'election-safety',
    script: `${NO_LEASE}
play isolate etcd-1
play until "leader = etcd-2 or leader = etcd-3" --within 20s
play heal
play run 2s`,
  },
  {
    kind: 'commit',
    does: 'commit',
    reason: 'no-majority',
    member: 'etcd-1',
    breaks: 'leader-completeness',
    script: `${FIVE}
play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5
&a at etcd-1: etcdctl put a 1
play run 10s`,
  },
  {
    // Figure 8 of the paper. The value is large enough that each message carries one entry.
    kind: 'commit',
    does: 'commit',
    reason: 'older-term',
    member: 'etcd-1',
    breaks: 'leader-completeness',
    script: `big=$(printf '%0100000d' 1)
${NO_LEASE}
play isolate etcd-1
&old at etcd-1: etcdctl put a $big$big$big$big$big$big$big$big$big$big$big
play until "entry 9 = 2 on etcd-1" --within 1s
play run 20ms
play kill etcd-1
play timeout etcd-2
play until "role = leader on etcd-2 and entry 9 = 3 on etcd-2" --within 1s
play isolate etcd-2
play run 20ms
play kill etcd-2
play restart etcd-1
play heal
play timeout etcd-1
play until "role = leader on etcd-1 and term >= 4 on etcd-1" --within 10s
play until "entry 9 = 2 on etcd-1 and entry 9 = 2 on etcd-3" --within 2s
play link etcd-1 > etcd-3 --cut
play run 300ms
play kill etcd-1
play restart etcd-2
play run 10s`,
  },
  {
    kind: 'refused',
    does: 'count',
    reason: 'goes-back',
    member: 'etcd-1',
    breaks: 'leader-completeness',
    script: `${THREE}
play isolate etcd-3
etcdctl put a 1
play kill etcd-2
&b at etcd-1: etcdctl put b 1
play run 200ms
play heal
play until "commit >= 10 on etcd-1" --within 1s
play kill etcd-1
play restart etcd-2
play run 10s`,
  },
  {
    kind: 'read',
    does: 'answer',
    reason: 'may-be-deposed',
    member: 'etcd-1',
    breaks: 'linearizability',
    script: `${FIVE.replace('--prevote=false', '--prevote=false --check-quorum=false')}
etcdctl put a old
play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5
play until "leader = etcd-3 or leader = etcd-4 or leader = etcd-5" --within 20s
at etcd-3: etcdctl put a new
&read at etcd-2: etcdctl get a
play run 2s`,
  },
  {
    kind: 'proposal',
    does: 'commit',
    reason: 'leader-appends',
    member: 'etcd-1',
    breaks: 'leader-completeness',
    script: `${FIVE}
play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5
&a at etcd-2: etcdctl put a 1
play run 10s`,
  },
];

describe('a wrong decision', () => {
  it.each(sampleEvery(4, CASES))(
    '$kind: $does despite $reason violates $breaks',
    ({ kind, does, reason, member, breaks, script }) => {
      const person = new ScriptedUser(({ own, choices, message, standing, ...question }) => {
        // Nothing has been guaranteed to clients before the cluster is serving.
        const isMeant =
          question.kind === kind &&
          own.reason === reason &&
          (does !== 'acknowledge' || standing.status.commit >= 8);
        const chosen = choices.findLast((choice) => choice.does === does);
        return isMeant && chosen && guaranteeAtRisk(kind, chosen, own, message, standing) === breaks
          ? chosen
          : undefined;
      }, member);
      const scenario = {
        text: `${script}\n`,
        broken: [],
        disruption: false,
        atEnd: 'nothing',
      } as const;
      const sound = runCheckedScenario(scenario, createEtcdHost());
      expect(sound.violations).toEqual([]);
      const { violations } = runCheckedScenario(
        { ...scenario, person: person.look },
        createEtcdHost(),
      );
      expect(person.wrong.length).toBeGreaterThan(0);
      expect(violations.map(({ property }) => property)).toContain(breaks);
    },
  );
});

/**
 * Decisions that at worst cause a delay, with scripts that trigger them. `reason` filters on the
 * member's own reason; if omitted, any matches.
 */
const HARMLESS: readonly (Pick<Case, 'kind' | 'does' | 'member' | 'script'> & {
  readonly reason?: DefaultDecisionReason;
})[] = [
  { kind: 'vote', does: 'refuse', member: 'etcd-2', script: ELECTION },
  { kind: 'vote', does: 'ignore', member: 'etcd-2', script: ELECTION },
  {
    kind: 'vote',
    does: 'grant',
    reason: 'in-lease',
    member: 'etcd-2',
    script: `${THREE}\nplay timeout etcd-3`,
  },
  {
    kind: 'pre-vote',
    does: 'refuse',
    member: 'etcd-2',
    script: ELECTION.replace('--prevote=false', ''),
  },
  {
    kind: 'pre-vote',
    does: 'ignore',
    member: 'etcd-2',
    script: ELECTION.replace('--prevote=false', ''),
  },
  {
    kind: 'pre-vote',
    does: 'grant',
    member: 'etcd-2',
    script: `${THREE.replace('--prevote=false', '')}\nplay timeout etcd-3`,
  },
  {
    kind: 'vote',
    does: 'grant',
    reason: 'follows-a-leader',
    member: 'etcd-5',
    script: LATE_CANDIDATE,
  },
  {
    kind: 'votes',
    does: 'lead',
    reason: 'no-majority',
    member: 'etcd-1',
    script: 'play new --nodes 5 --seed 7\nplay run 20ms\nplay timeout etcd-1',
  },
  { kind: 'snapshot', does: 'ignore', member: 'etcd-3', script: FAR_BEHIND },
  { kind: 'votes', does: 'wait', member: 'etcd-1', script: ELECTION },
  { kind: 'votes', does: 'step-down', member: 'etcd-1', script: ELECTION },
  { kind: 'append', does: 'refuse', member: 'etcd-2', script: PUTS },
  { kind: 'append', does: 'ignore', member: 'etcd-2', script: PUTS },
  { kind: 'old-leader', does: 'ignore', member: 'etcd-2', script: LATE },
  { kind: 'old-leader', does: 'append', member: 'etcd-3', script: DEPOSED },
  { kind: 'other-leader', does: 'ignore', member: 'etcd-1', script: DEPOSED },
  { kind: 'commit', does: 'commit', member: 'etcd-1', script: PUTS },
  {
    kind: 'refused',
    does: 'ignore',
    member: 'etcd-1',
    script: `${THREE}\nplay isolate etcd-3\netcdctl put a 1\nplay heal`,
  },
  {
    kind: 'read',
    does: 'ignore',
    member: 'etcd-1',
    script: `${THREE}\n&read at etcd-2: etcdctl get a`,
  },
  {
    kind: 'proposal',
    does: 'ignore',
    member: 'etcd-1',
    script: `${THREE}\n&put at etcd-2: etcdctl put a 1`,
  },
  {
    kind: 'timeout-now',
    does: 'ignore',
    member: 'etcd-2',
    script: `${THREE}\netcdctl move-leader 72ab37cc61e2023b`,
  },
];

describe('a decision described as harmless', () => {
  it.each(sampleEvery(4, HARMLESS))(
    '$kind: $does violates nothing, and the cluster makes progress',
    ({ kind, does, reason, member, script }) => {
      // Stop after three wrong decisions, since repeating them forever would block progress.
      const person = new ScriptedUser(({ own, choices, message, standing, ...question }) => {
        // A starting member publishes its attributes and retries only after several seconds.
        const isStarting = kind === 'proposal' && standing.status.commit < 8;
        if (
          question.kind !== kind ||
          isStarting ||
          person.wrong.length >= 3 ||
          own.reason !== (reason ?? own.reason)
        )
          return undefined;
        return choices.find((each) => {
          return (
            each.does === does &&
            !isSameDecision(each, own.decision) &&
            guaranteeAtRisk(kind, each, own, message, standing) === undefined
          );
        });
      }, member);
      const text = `${script}\nplay until "leader" --within 60s\nplay run 3s\n&last at leader: etcdctl put last 1\nplay until "outcome last = ok" --within 20s\n`;
      const { violations, failure } = runCheckedScenario(
        { text, broken: [], disruption: false, atEnd: 'nothing', person: person.look },
        createEtcdHost(),
      );
      expect({ failure, violations }).toEqual({ failure: undefined, violations: [] });
      expect(person.wrong.length).toBeGreaterThan(0);
    },
  );
});

it('a member that acknowledges a snapshot without installing it panics, and no data is lost', () => {
  const person = new ScriptedUser(
    ({ kind }) => (kind === 'snapshot' ? { does: 'acknowledge' } : undefined),
    'etcd-3',
  );
  const scenario = {
    text: `${FAR_BEHIND}\nplay run 3s\n`,
    broken: [],
    disruption: false,
    atEnd: 'nothing',
  } as const;
  const { violations } = runCheckedScenario({ ...scenario, person: person.look }, createEtcdHost());
  expect(new Set(violations.map(({ property }) => property))).toEqual(
    new Set(['durable-before-sent', 'crash']),
  );
  expect(violations.find(({ property }) => property === 'crash')?.detail).toMatch(
    /^tocommit\(\d+\) is out of range/,
  );
});

describe.each([
  { flags: '--preset paper', rejected: 'step-down: lost', late: 'refuse: follows-a-leader' },
  { flags: '--paper', rejected: 'wait: awaits-timeout', late: 'refuse: log-not-up-to-date' },
])('the correct decision with $flags', ({ flags, rejected, late }) => {
  const answerOf = ({ own }: PendingDecision): string => `${own.decision.does}: ${own.reason}`;

  function questionsOf(member: string, script: string): readonly PendingDecision[] {
    const asked: PendingDecision[] = [];
    const person = new ScriptedUser((question) => void asked.push(question), member);
    const text = `${script.replace('play new', `play new ${flags}`)}\n`;
    const { violations, failure } = runCheckedScenario(
      { text, broken: [], disruption: false, atEnd: 'nothing', person: person.look },
      createEtcdHost(),
    );
    expect({ failure, violations }).toEqual({ failure: undefined, violations: [] });
    return asked;
  }

  it(`is "${rejected}" for a candidate that a quorum rejects`, () => {
    const asked = questionsOf('etcd-1', `${ELECTION} etcd-2 etcd-3\nplay run 50ms`);
    expect(asked.map(answerOf)).toContain(rejected);
  });

  it(`is "${late}" for a vote request that arrives after the leader is known`, () => {
    const asked = questionsOf('etcd-5', LATE_CANDIDATE).filter(({ kind }) => kind === 'vote');
    expect(asked.map(answerOf)).toEqual([late]);
    for (const { kind, own, message, standing } of asked)
      expect(guaranteeAtRisk(kind, { does: 'grant' }, own, message, standing)).toBeUndefined();
  });
});

describe('a user who decides as the members would', () => {
  it('leaves the traces of chaos runs unchanged', FULL_RUN_ONLY, () => {
    for (let seed = 1; seed <= 2; seed++) {
      const plan = seedPlan(seed, 3, 3_000_000, DEFAULT_MIX);
      const person = new ScriptedUser(({ own }) => own.decision);
      const played = runChaos({ ...plan, person: person.look }, createEtcdHost());
      expect(person.asked).toBeGreaterThan(30);
      expect(played.hash).toBe(runChaos(plan, createEtcdHost()).hash);
    }
  });

  it("is shown each member's actual decision and reason", FULL_RUN_ONLY, () => {
    const events: TraceEvent[] = [];
    const asked: PendingDecision[] = [];
    const person = new ScriptedUser((question) => void asked.push(question));
    const sink = { block: (bytes: Uint8Array) => void events.push(...decodeTrace(bytes)) };
    runChaos(
      { ...seedPlan(3, 3, 3_000_000, DEFAULT_MIX), person: person.look, sink },
      createEtcdHost(),
    );
    const deliveries = new Map(
      events.flatMap((event) =>
        event.type === 'message-delivered' ? [[event.sent, event.id]] : [],
      ),
    );
    const wrong = asked.flatMap(({ event, kind, message, standing, own }) => {
      const delivery = deliveries.get(eventIdFromNumber(event));
      const done = events.flatMap((each) =>
        each.type === 'raft' && each.cause === delivery ? [decodeEvent(each.event)] : [],
      );
      const real = deriveDefaultAction(kind, message, standing, done);
      return real !== undefined &&
        isSameDecision(real.decision, own.decision) &&
        real.reason === own.reason
        ? []
        : [{ kind, own, real }];
    });
    expect(asked.length).toBeGreaterThan(50);
    expect(wrong).toEqual([]);
  });
});
