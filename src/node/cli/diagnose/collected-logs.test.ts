/** Diagnoses logs as operators collect them: late, incomplete, or with different clocks. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { formatUncertainties } from '#i18n/incident-uncertainties.ts';
import { messages as chineseAdvice } from '#i18n/zh-CN/advice.ts';
import { messages as chineseReport } from '#i18n/zh-CN/diagnosis-report.ts';
import { jsonOutput } from '#node/cli/diagnose/json-output.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}/g;
const timeOf = (line: string) => Date.parse(`${line.match(TIME)?.[0]}Z`);
const shifted = (text: string, millis: number) =>
  text.replaceAll(TIME, (time) => new Date(timeOf(time) + millis).toISOString().slice(0, -1));

const recorded = (name: string) => filesAt(`collected/${name}`);
const isOf = (file: string, member: string) => file.endsWith(`${member}.log`);
const only = (files: Files, ...members: string[]) =>
  mapFiles(files, (text, file) => (members.some((member) => isOf(file, member)) ? text : ''));
const linesWhere = (text: string, holds: (time: number) => boolean) =>
  text
    .split('\n')
    .filter((line) => holds(timeOf(line)))
    .join('\n');
const endOf = (files: Files) =>
  Math.max(...Object.values(files).flatMap((text) => (text.match(TIME) ?? []).map(timeOf)));
const lastSeconds = (files: Files, seconds: number, end = endOf(files)) =>
  mapFiles(files, (text) => linesWhere(text, (time) => time >= end - seconds * 1000));

const gist = (files: Files) =>
  diagnoseText(files).findings.map(
    ({ cause, member = '-', isOver }) => `${cause} ${member}${isOver ? ' resolved' : ''}`,
  );
const textOf = (files: Files) => textOutput(diagnoseText(files), englishAdvice, englishReport);
const chineseOf = (files: Files) => textOutput(diagnoseText(files), chineseAdvice, chineseReport);

describe('a healed partition', () => {
  const late = recorded('late-request-after-heal');

  it('is resolved although a peer logs one more request', () => {
    expect(gist(late)).toEqual(['network m2 resolved', 'requests-slow - resolved']);
  });

  it("resolves the slow requests without the leader's log", () => {
    expect(gist(only(late, 'm2', 'm3'))).toEqual([
      'network m2 resolved',
      'requests-slow - resolved',
    ]);
  });

  it("resolves the slow requests if the peer's log starts during it", () => {
    const since = Date.parse('2027-01-04T19:43:40Z');
    const files = mapFiles(only(late, 'm2', 'm3'), (text, file) =>
      isOf(file, 'm3') ? linesWhere(text, (time) => time > since) : text,
    );
    expect(gist(files)).toContain('requests-slow - resolved');
  });

  it.each([
    ['only a peer logs', ['m3']],
    ['it logs too', ['m2', 'm3']],
  ])('is open again after new elections that %s', (_, writers) => {
    const again = mapFiles(late, (text, file) => {
      const last = text.split('\n').findLast((line) => /ignored MsgPre|new election/.test(line));
      if (!writers.some((member) => isOf(file, member)) || last === undefined) return text;
      return `${text}${[4000, 5500, 7000].map((millis) => shifted(last, millis)).join('\n')}\n`;
    });
    expect(gist(again)).toContain('network m2');
  });

  it('states the start of its last episode once', () => {
    const text = textOf(filesAt('../incidents/partial-partitions/follower-isolated-flap-healed'));
    expect(text.split('\n')[1]?.match(/13:02:16/g)).toHaveLength(1);
  });
});

describe('with clocks that are off by up to 400 ms', () => {
  /** Every combination of extremes for up to five members, and then smaller offsets. */
  const skews = [400, 50].flatMap((size) =>
    Array.from({ length: 30 }, (_, bits) =>
      [0, 1, 2, 3, 4].map((at) => (((bits + 1) >> at) % 2 === 1 ? size : -size)),
    ),
  );

  it.for([
    'testdata/diagnose/collected',
    'testdata/diagnose/during-cuts',
    'testdata/incidents/partial-partitions',
    '../shared/collected-logs',
    '../shared/partial-partitions',
  ])('the partitions in %s keep their causes, members and endings', (root, context) => {
    skipIfMissing(context, { isMissing: !existsSync(root), skipReason: `${root} is missing` });
    const folders = readdirSync(root, { withFileTypes: true }).filter((one) => one.isDirectory());
    expect(folders).not.toEqual([]);
    for (const { name } of folders) {
      const logs = readdirSync(`${root}/${name}`)
        .filter((file) => file.endsWith('.log'))
        .map((file) => [file, readFileSync(`${root}/${name}/${file}`, 'utf8')] as const);
      const expected = gist(Object.fromEntries(logs)).toSorted();
      const distinct = new Map(skews.map((all) => [`${all.slice(0, logs.length)}`, all]));
      for (const [label, offsets] of sampleEvery(5, [...distinct])) {
        const files = logs.map(([file, text], at) => [file, shifted(text, offsets[at] ?? 0)]);
        expect(gist(Object.fromEntries(files)).toSorted(), `${name} ${label}`).toEqual(expected);
      }
    }
  });
});

describe('clocks', () => {
  const shiftsOf = (files: Files) =>
    Object.fromEntries(
      diagnoseText(files).timeline?.incident.clocks.map(({ member, shift }) => [
        member,
        Math.round(shift / 1000) + 0,
      ]) ?? [],
    );

  it.each([
    ['leader-log-lacks-12-lines', 'network m1 resolved'],
    ['leader-log-ends-early', 'network m2 resolved'],
  ])('are not shifted in %s', (name, finding) => {
    expect(shiftsOf(recorded(name))).toEqual({ m1: 0, m2: 0, m3: 0 });
    expect(gist(recorded(name))).toEqual([finding]);
  });

  it.each(['all-apart-twice-healed', 'cut-then-majority-killed-healed', 'late-request-after-heal'])(
    'are not shifted wherever one log of %s ends',
    (name) => {
      const files = recorded(name);
      for (const member of ['m1', 'm2', 'm3'])
        for (const seconds of sampleEvery(2, [40, 55, 70, 85])) {
          const until = endOf(files) - seconds * 1000;
          const early = mapFiles(files, (text, file) =>
            isOf(file, member) ? linesWhere(text, (time) => time < until) : text,
          );
          expect(shiftsOf(early), `${member} ${seconds}`).toEqual({ m1: 0, m2: 0, m3: 0 });
        }
    },
  );

  const uncertaintiesOf = (files: Files) =>
    formatUncertainties(
      assertDefined(diagnoseText(files).timeline, 'the timeline').incident,
      englishIncident,
      englishIncident.event,
    );

  // No member logs a message from m3 in this recording, so messages bound its clock on one side.
  const withM3 = (change: (text: string) => string) =>
    mapFiles(recorded('cut-then-majority-killed-ongoing'), (text, file) =>
      isOf(file, 'm3') ? change(text) : text,
    );
  const warned = (text: string) =>
    text.replace(
      /^.*?"ts":("[^"]+").*ready to serve client requests.*\n/m,
      '$&{"level":"warn","ts":$1,"msg":"prober found high clock drift",' +
        '"remote-peer-id":"bdc54de886900cec","clock-drift":"40.0002s","rtt":"1.1ms"}\n',
    );

  it('are shifted if a message was received before it was sent, and the report says so', () => {
    const files = withM3((text) => shifted(text, -8000));
    expect(shiftsOf(files)).toEqual({ m1: 0, m2: 0, m3: 8 });
    expect(uncertaintiesOf(files)).toContainEqual(
      expect.stringMatching(/^m3’s clock was \d+ ms behind the others and is corrected\.$/),
    );
  });

  it('are not shifted by a warning about a drift that was corrected later', () => {
    const files = withM3(warned);
    expect(gist(files)).toContain('clock-drift m1');
    expect(shiftsOf(files)).toEqual({ m1: 0, m2: 0, m3: 0 });
  });

  it('are called unknown only if no message links them', () => {
    const files = recorded('cut-then-majority-killed-ongoing');
    expect(uncertaintiesOf(files).join()).not.toContain('clock');
    expect(uncertaintiesOf(lastSeconds(files, 55))).toContain(
      'The logs do not show whether m3’s clock agrees with the others.',
    );
  });
});

describe('claims about other members', () => {
  const proseOf = (files: Files) => textOf(files).replaceAll(/\s+/g, ' ');

  it('do not make an outage a detail of a partition', () => {
    const files = recorded('cut-then-majority-killed-healed');
    expect(diagnoseText(files).findings).toMatchObject([
      { cause: 'network', role: 'cause' },
      { cause: 'no-quorum', role: 'cause' },
    ]);
    expect(proseOf(files)).not.toContain('other side');
    expect(textOf(files)).toMatch(/\nResolved: The cluster had no quorum until 20:07:28 UTC\.$/);
  });

  it('do not include an election by a majority if all members were apart', () => {
    const { timeline } = diagnoseText(recorded('all-apart-twice-healed'));
    expect(
      englishIncident.cause(assertDefined(timeline?.incident.successions[1], 'term 3').cause),
    ).toBe(
      'A network partition separated m1 from the majority → its heartbeats did not arrive → a new election.',
    );
  });

  it('do not include a lost majority for one cut link and a clock that is ahead', () => {
    const files = mapFiles(recorded('late-request-after-heal'), (text, file) =>
      isOf(file, 'm3') ? shifted(text, 500) : text,
    );
    expect(proseOf(files)).toContain('m2 was cut off from some or all of the other members.');
    expect(proseOf(files)).not.toContain('majority');
  });

  it('do not include a leader or a working cluster while a follower’s disk stalls', () => {
    const text = proseOf(recorded('stalled-follower-ongoing'));
    expect(text).toContain('ignored its requests, and logged lease is not expired.');
    expect(text).toContain('There may also be no leader');
    expect(text).toContain('has 2 of its 3 voting members left, and needs 2 for a quorum.');
    expect(text).not.toMatch(/had a leader|survive/);
  });

  it('do not call the last of many ignored requests unanswered', () => {
    const { timeline } = diagnoseText(recorded('stalled-follower-ongoing'));
    expect(timeline?.incident.elections.at(-1)).toMatchObject({ tries: 27, outcome: 'leader' });
  });

  it('do not ask for logs that are loaded', () => {
    const text = proseOf(recorded('cut-then-majority-killed-ongoing'));
    expect(text).toContain('Not certain: m2 keeps requesting votes');
    expect(text).not.toContain('would settle it');
  });
});

describe('a resolved finding', () => {
  const guess = only(recorded('five-one-link-healed'), 'm2');

  it('keeps a doubt about what happened in every format', () => {
    const diagnosis = diagnoseText(guess);
    const doubt = 'The other members may have had a quorum without this one.';
    expect(textOf(guess)).toContain(`Not certain: ${doubt}`);
    expect(textOf(guess)).toMatch(/\nResolved · Not certain: The cluster had no quorum until .*$/);
    expect(chineseOf(guess)).toContain('其他成员当时可能');
    expect(markdownReport(diagnosis, englishAdvice, { mask: false })).toContain(doubt);
    expect(JSON.parse(jsonOutput(diagnosis, englishAdvice)).findings).toMatchObject([
      { certain: false, resolved: true, doubt: expect.stringContaining(doubt) },
    ]);
  });

  it('has no doubt if it is certain', () => {
    expect(textOf(recorded('five-one-link-healed'))).not.toContain('Not certain');
  });
});

describe('a peer whose lease does not expire', () => {
  const ongoing = recorded('five-one-link-ongoing');
  const noLeaderLog = only(ongoing, 'm2', 'm3', 'm4', 'm5');
  const end = endOf(ongoing);
  const peersOnly = (holds: (time: number) => boolean) =>
    mapFiles(noLeaderLog, (text, file) => (isOf(file, 'm2') ? text : linesWhere(text, holds)));

  it.each([
    ["without the leader's log", noLeaderLog],
    ['in the last 20 seconds', lastSeconds(ongoing, 20)],
  ])('rules out a lost quorum %s', (_, files) => {
    expect(gist(files)).toEqual(['network m2']);
  });

  it.each([5000, 15_000])('covers no elections after its log ends %i ms early', (lag) => {
    expect(gist(peersOnly((time) => time < end - lag))).toContain('no-quorum -');
  });

  const majorityPaused = only(recorded('cut-and-majority-paused-ongoing'), 'm1', 'm2');

  it('does not hide an outage between two runs of its lines', () => {
    expect(textOf(majorityPaused)).toMatch(/had no quorum until 06:29:32[^]*From 06:29:20 UTC/);
  });

  it.each(['06:29:21.445', '06:29:26'])('leaves a new outage in logs that end at %s', (until) => {
    const copiedAt = Date.parse(`2027-01-05T${until}Z`);
    const early = mapFiles(majorityPaused, (text) => linesWhere(text, (time) => time < copiedAt));
    expect(textOf(early)).toMatch(/has no quorum[^]*From 06:29:20 UTC/);
  });

  it('keeps the cause of an outage first in logs that start late', () => {
    const files = lastSeconds(recorded('cut-and-majority-paused-ongoing'), 43);
    expect(gist(files)).toEqual(['member-stalled m3', 'network m1']);
  });

  it('counts with an election timeout of five seconds', () => {
    const files = only(recorded('slow-elections-3.4-ongoing'), 'm1', 'm3');
    expect(gist(files)).toEqual(['network m2', 'network m1']);
  });

  it('does not hide an outage if its log ends at its kill', () => {
    const files = {
      ...only(recorded('cut-then-majority-killed-healed'), 'm1', 'm2'),
      ...only(recorded('cut-then-majority-killed-ongoing'), 'm3'),
    };
    expect(gist(files)).toContain('no-quorum - resolved');
  });

  it('ends a possible outage from before its log starts', () => {
    const late = peersOnly((time) => time > end - 15_000);
    expect(gist(late)).toEqual(['network m2', 'no-quorum - resolved']);
  });

  it('adds no episode to an outage that another log shows', () => {
    const text = textOf(recorded('outage-in-uneven-logs'));
    expect(text).toContain('From 21:58:02 UTC, m3 started 7 elections');
    expect(text).not.toContain('This happened');
  });

  /** Starts one member's log at a time of day, and then shifts its clock. */
  const lateAndSkewed = (files: Files, member: string, since: string, millis: number) => {
    const isKept = (time: number) => time > Date.parse(`2027-01-04T${since}Z`);
    return mapFiles(files, (text, file) =>
      isOf(file, member) ? shifted(linesWhere(text, isKept), millis) : text,
    );
  };
  const majorityKilled = recorded('cut-then-majority-killed-ongoing');
  const peerKilled = filesAt('../incidents/partial-partitions/leader-and-follower-kill-ongoing');

  it('does not hide an outage that starts as the logs end', () => {
    const [from = 0, to = 0] = ['20:06:32', '20:06:53.5'].map((time) =>
      Date.parse(`2027-01-04T${time}Z`),
    );
    const files = mapFiles(majorityKilled, (text) =>
      linesWhere(text, (time) => time >= from && time <= to),
    );
    expect(gist(files)).toContain('no-quorum -');
  });

  it('does not end an outage whose log has a clock that is far behind', () => {
    const files = only(majorityKilled, 'm2', 'm3');
    expect(gist(lateAndSkewed(files, 'm2', '20:06:28', -70_000))).toContain('no-quorum -');
  });

  it('keeps an outage open if a slow clock moves it before the first election', () => {
    expect(gist(lateAndSkewed(peerKilled, 'm2', '14:17:45', -120_000))).toContain('no-quorum -');
  });

  it.each([
    [
      "the survivor's clock is behind",
      lateAndSkewed(majorityKilled, 'm2', '20:06:32.700', -32_300),
    ],
    ['its own clock is ahead', lateAndSkewed(peerKilled, 'm3', '14:17:15', 23_400)],
  ])('does not count after its kill if %s', (_, files) => {
    expect(gist(files)).toContain('no-quorum -');
  });

  it('counts if only the connections that the candidate dials are reset', () => {
    const files = only(recorded('dial-out-reset-then-cut-ongoing'), 'm1', 'm2');
    expect(gist(files)).toContain('network m1');
    expect(gist(files).join()).not.toContain('no-quorum');
  });

  it('counts after it rejoins the same leader', () => {
    const rejoined = mapFiles(only(ongoing, 'm2', 'm3'), (text, file) => {
      if (isOf(file, 'm2')) return text;
      const back = end - 30_000;
      const elected = text.split('\n').find((line) => line.includes('elected leader')) ?? '';
      return [
        linesWhere(text, (time) => time < back - 15_000),
        shifted(elected, back - timeOf(elected)),
        linesWhere(text, (time) => time > back),
      ].join('\n');
    });
    expect(gist(rejoined)).toEqual(['network m2', 'no-quorum - resolved']);
  });

  it('does not cover a pause in its lines', () => {
    const paused = peersOnly((time) => time < end - 28_000 || time > end - 8000);
    expect(gist(paused)).toContain('no-quorum - resolved');
  });

  it('proves nothing with a single line', () => {
    const one = mapFiles(only(ongoing, 'm2', 'm3'), (text, file) =>
      isOf(file, 'm2') ? text : (text.split('\n').find((line) => line.includes('lease is')) ?? ''),
    );
    expect(gist(one)).toContain('no-quorum -');
  });

  it.each([
    ['collected/cut-then-majority-killed-ongoing', 'm2', /From 20:06:5[3-6] UTC/],
    ['../incidents/partial-partitions/leader-and-follower-kill-ongoing', 'm1', /From 14:17:3[4-7]/],
  ])('leaves the outage that follows in %s', (name, survivor, since) => {
    const files = filesAt(name);
    for (const some of subsetsOf(files))
      if (Object.keys(some).some((file) => isOf(file, survivor)) && Object.keys(some).length > 1)
        expect(gist(some), Object.keys(some).join()).toContain('no-quorum -');
    expect(textOf(only(files, survivor, 'm3'))).toMatch(since);
  });
});

describe('a NOSPACE alarm', () => {
  it('may be old or new after a raised quota on etcd 3.6', () => {
    const files = recorded('quota-full-again-3.6.log');
    expect(textOf(files)).toMatch(
      /^finding quota-full - The database is full again, or the old NOSPACE alarm is still active\.[^]*Check\n +- Compare each member’s dbSize with the quota/,
    );
    expect(chineseOf(files)).toContain('数据库再次写满，或者');
    const raised = mapFiles(files, (text) => text.replaceAll(/^.*19:38:(09|22).*\n/gm, ''));
    expect(diagnoseText(raised).findings[0]?.rule).toBe('quota-raised');
  });

  it('does not come back when etcd 3.4 replays its WAL', () => {
    const { findings, timeline } = diagnoseText(recorded('alarm-replayed-3.4.log'));
    expect(findings).toMatchObject([{ isOver: true, values: { overAt: '19:38:09' } }]);
    expect(findings[0]?.values).not.toHaveProperty('episodes');
    expect(timeline?.incident.events.flatMap(({ state }) => state ?? [])).toEqual([
      'raised',
      'disarmed',
    ]);
  });

  it('comes back if a 3.4 member catches up on a disarming and a new alarm', () => {
    const [finding] = diagnoseText(recorded('alarm-missed-3.4.log')).findings;
    expect([finding?.isOver, finding?.values['episodes']]).toEqual([undefined, 2]);
  });

  it.each([
    ['while it starts', '19:38:11.064054'],
    ['once it serves', '19:38:12.955911'],
  ])('comes back if etcd 3.4 raises it once more %s', (_, time) => {
    const again = mapFiles(recorded('alarm-replayed-3.4.log'), (text) =>
      text.replace(
        new RegExp(`^(.*${time}).*\n`, 'm'),
        '$&$1 W | etcdserver: alarm NOSPACE raised by peer b96d7e7f622217da\n',
      ),
    );
    const [finding] = diagnoseText(again).findings;
    expect([finding?.isOver, finding?.values['episodes']]).toEqual([undefined, 2]);
  });
});

describe('without a finding, the text', () => {
  it.each(['collected/lossy-leader-ongoing', '../real-logs/02-leader-killed'])(
    'points to the timeline of %s',
    (name) => {
      const files = filesAt(name);
      expect(gist(files)).toEqual([]);
      for (const text of [textOf(files), chineseOf(files)])
        expect(text).toContain('etcd-playground incident --explain');
      expect(markdownReport(diagnoseText(files), englishAdvice, { mask: true })).toContain(
        '--explain',
      );
      expect(jsonOutput(diagnoseText(files), englishAdvice)).not.toContain('--explain');
    },
  );

  it.each(['m1', 'm2', 'm3'])(
    'adds nothing for rolling restarts if the log of %s is cut',
    (member) => {
      const files = recorded('two-rolling-restarts-healed');
      const [own = ''] = Object.values(only(files, member));
      const shutdowns = own.split('\n').filter((line) => line.includes('received signal'));
      expect(shutdowns).toHaveLength(2);
      for (const cut of shutdowns.map(timeOf))
        for (const holds of [
          (time: number) => time < cut - 5000,
          (time: number) => time > cut + 300,
        ]) {
          const some = mapFiles(files, (text, file) =>
            isOf(file, member) ? linesWhere(text, holds) : text,
          );
          expect(textOf(some)).not.toContain('--explain');
        }
    },
  );

  it.each(['two-rolling-restarts-healed', 'rolling-restarts-3.4.log'])(
    'adds nothing for any logs of %s',
    (name) => {
      for (const files of subsetsOf(recorded(name)))
        expect(textOf(files)).toMatch(/^No known problem(?![^]*--explain)/);
    },
  );
});
