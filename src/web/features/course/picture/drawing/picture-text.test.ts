import { describe, expect, it } from 'vitest';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { ClientView, MembershipView, MemberView, MessageView } from '#protocol/frame.ts';
import type { LessonPicture, PictureDetail, TranscriptEntry } from '#protocol/lesson-picture.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { english } from '#i18n/en/page.ts';
import { sampleMember, sampleMembers, sampleMessage } from '#web/shared/testing/samples.ts';
import { clientTexts } from '#web/features/course/picture/drawing/client-text.ts';
import { fullRingMicros } from '#web/features/course/picture/drawing/full-ring.ts';
import {
  describeMember,
  memberNotes,
  quorumBanner,
  storedValues,
} from '#web/features/course/picture/drawing/member-text.ts';
import {
  arrivingNext,
  shownMessages,
  messageParts,
} from '#web/features/course/picture/drawing/lesson-flights.ts';
import { memberText } from '#web/features/cluster/drawing/member-label.ts';
import { withUnstarted } from '#web/features/cluster/drawing/membership.ts';

const words = { page: english, picture: englishPicture };
const pictureOf = (
  details: readonly PictureDetail[],
  rest: Partial<LessonPicture> = {},
): LessonPicture => ({
  hasCluster: true,
  details,
  valueKey: undefined,
  panel: undefined,
  prefix: '',
  ...rest,
});

describe('a member', () => {
  const known: MembershipView & Pick<MemberStates, 'values'> = {
    unstarted: [],
    voters: ['etcd-1', 'etcd-2', 'etcd-3'],
    learners: [],
    quorum: 2,
    voterCounts: {},
    removed: [],
    values: {},
  };
  const described = (
    members: readonly MemberView[],
    picture: LessonPicture,
    states = known,
  ): string[] =>
    members.map((each) => {
      const context = {
        members,
        picture,
        membership: states,
        words,
        isRoomy: true,
        highlights: [],
      };
      const data = {
        ...context,
        clients: [],
        links: [],
        partition: [],
        notes: { [each.name]: memberNotes(each, context) },
        values: storedValues(picture.valueKey ?? '', states.values, englishPicture),
      };
      return describeMember(memberText(each, data, picture.details, english), words);
    });

  it('has only a name and a status unless the picture asks for more', () => {
    const members = [
      sampleMember(1, { name: 'default', role: 'leader', vote: 'default' }),
      sampleMember(2, { life: 'crashed' }),
      sampleMember(3, { life: 'dead' }),
      sampleMember(4, { learner: true }),
    ];
    expect(described(members, pictureOf([]), { ...known, removed: ['etcd-3'] })).toEqual([
      'etcd',
      'etcd-2, crashed',
      'etcd-3, removed',
      'etcd-4, learner',
    ]);
  });

  it('keeps its term and value while it is down, and its role while it is frozen', () => {
    const members = [
      sampleMember(1, { life: 'frozen', role: 'leader' }),
      sampleMember(2, { life: 'dead', role: 'leader' }),
      sampleMember(3, { term: 3 }),
    ];
    const values = {
      'etcd-1': { type: 'absent' },
      'etcd-2': { type: 'value', text: 'blue' },
      'etcd-3': { type: 'unknown' },
    } as const;
    expect(
      described(members, pictureOf(['roles', 'terms'], { valueKey: 'color' }), {
        ...known,
        values,
      }),
    ).toEqual([
      'etcd-1, frozen, leader, term 2, color: unset',
      'etcd-2, down, term 2, color: blue',
      'etcd-3, follower, term 3, color: no data',
    ]);
  });

  it('shows granted and refused votes on the voters', () => {
    const votes = [
      { name: 'etcd-1', vote: 'granted' },
      { name: 'etcd-2', vote: 'granted' },
      { name: 'etcd-3', vote: 'refused' },
      { name: 'etcd-4', vote: 'pending' },
    ] as const;
    const members = [
      sampleMember(1, { role: 'candidate', vote: 'etcd-1', votes }),
      sampleMember(2, { vote: 'etcd-1' }),
      sampleMember(3),
      sampleMember(4),
    ];
    expect(described(members, pictureOf(['votes']))).toEqual([
      'etcd-1',
      'etcd-2, voted for etcd-1',
      'etcd-3, refused etcd-1',
      'etcd-4',
    ]);
  });

  it.each([
    ['its winner is down', { role: 'leader', life: 'dead', lastTerm: 2 }, 'etcd-2'],
    ['a newer one has started', { role: 'candidate', term: 3 }, 'etcd-2'],
    ['it is still open', { role: 'candidate', lastTerm: 1 }, 'etcd-2, voted for etcd-1'],
    ['its winner is running', { role: 'leader', lastTerm: 2 }, 'etcd-2, voted for etcd-1'],
  ] as const)('shows its vote only for a current election: %s', (_, first, expected) => {
    const members = [sampleMember(1, first), sampleMember(2, { vote: 'etcd-1', lastTerm: 1 })];
    expect(described(members, pictureOf(['votes']))[1]).toBe(expected);
  });

  it('is drawn from the moment that it is added', () => {
    const id = 'b152d4e2f69c7f29';
    const states = {
      ...known,
      voters: [...known.voters, id],
      learners: [`a${id.slice(1)}`],
      unstarted: [id, `a${id.slice(1)}`],
    };
    const members = withUnstarted({ members: sampleMembers(3), membership: states });
    expect(described(members, pictureOf(['roles']), states).slice(3)).toEqual([
      'new member, not started',
      'new learner, not started',
    ]);
  });

  it.each([
    ['walpb: crc mismatch: 0.wal at offset 8: stored 1, computed 2', 'walpb: crc mismatch'],
    ['member 470f778210a711ed has already been bootstrapped', 'has already been bootstrapped'],
  ])('shortens the crash reason %j, and drops it once it is removed', (crash, reason) => {
    const members = [sampleMember(3, { life: 'crashed', crash })];
    expect(described(members, pictureOf([]))).toEqual([`etcd-3, crashed, ${reason}`]);
    expect(described(members, pictureOf([]), { ...known, removed: ['etcd-3'] })).toEqual([
      'etcd-3, removed',
    ]);
  });

  it('shows its own number of voters only while the members disagree', () => {
    const members = sampleMembers(2);
    const states = (count: number) => ({ ...known, voterCounts: { 'etcd-1': count, 'etcd-2': 3 } });
    const quorum = pictureOf(['quorum']);
    expect(described(members, quorum, states(5))).toEqual(['etcd-1, 5 voters', 'etcd-2, 3 voters']);
    expect(described(members, quorum, states(3))).toEqual(['etcd-1', 'etcd-2']);
    expect(quorumBanner({ members, partition: [] }, states(5), englishPicture).text).toBe(
      'Members disagree on the number of voters',
    );
  });

  it.each([
    [2, { text: '4 of 4 running, but no side has the 3 needed', isEnough: false }],
    [3, { text: '4 of 4 running, 3 needed', isEnough: true }],
  ])('counts toward the quorum only on its side, with %i of 4 on one side', (size, banner) => {
    const members = sampleMembers(4);
    const voters = members.map(({ name }) => name);
    const partition = [voters.slice(0, size), voters.slice(size)];
    const states = { ...known, voters, quorum: 3 };
    expect(quorumBanner({ members, partition }, states, englishPicture)).toEqual(banner);
  });

  it.each([
    [150, 200],
    [4000, 4000],
    [20, 20],
  ])('with a timeout of %i in a run with 100 has a full ring of %i', (timeout, full) => {
    const timer = { startedAt: 500, firesAt: 500 + timeout, ticks: 10 };
    expect(fullRingMicros([sampleMember(1, { timer }), sampleMember(2)], 100)).toBe(full);
  });
});

describe('a message', () => {
  const fields = [
    ['index', '8'],
    ['logTerm', '2'],
    ['commit', '7'],
  ] as const;
  const textsOf = (changed: Partial<MessageView>, rest: Partial<LessonPicture> = {}) =>
    messageParts(sampleMessage({ fields, term: 3, ...changed }), pictureOf([], rest), words);

  it.each([
    [{ kind: 'append' }, ['AppendEntries', 'entry 9', 'after 8 (term 2)']],
    [{ kind: 'append', entries: 3 }, ['AppendEntries', 'entries 9–11', 'after 8 (term 2)']],
    [{ kind: 'append', entries: 0 }, ['commit index 7', 'AppendEntries']],
    [{ kind: 'append-ack' }, ['has entry 8']],
  ] as const)('%j has the label parts %j beside the log', (message, texts) => {
    expect(textsOf(message, { panel: 'log' })).toEqual(texts);
  });

  it.each([
    ['log', 1],
    [undefined, 0],
  ] as const)('with the panel %s has %i no-op chips', (panel, count) => {
    const message = sampleMessage({ carried: [{ index: 1, term: 1, kind: 'empty', label: '' }] });
    expect(shownMessages([message], pictureOf(['messages'], { panel }))[0]?.carried).toHaveLength(
      count,
    );
  });

  it.each([
    [{ kind: 'append' }, ['AppendEntries']],
    [{ kind: 'append', entries: 0 }, ['AppendEntries']],
    [{ kind: 'append-ack' }, ['response']],
    [{ kind: 'append-nack' }, ['rejected']],
    [{ kind: 'vote' }, ['RequestVote', 'term 3']],
    [{ kind: 'vote-grant' }, ['vote granted']],
    [{ kind: 'snapshot' }, ['snapshot']],
    [{ kind: 'call' }, []],
  ] as const)('%j has the label parts %j', (message, texts) => {
    expect(textsOf(message)).toEqual(texts);
  });

  it('names only the term if it tells an outdated leader to step down', () => {
    expect(textsOf({ kind: 'append-ack', fields: [['index', '0']] }).join(' · ')).toBe(
      'response · term 3',
    );
  });

  it('uses a plain word in a picture of values without terms', () => {
    expect(textsOf({ kind: 'append' }, { valueKey: 'x' })).toEqual(['copy']);
  });

  it('names the log position that it is checked against if the log is shown', () => {
    expect(textsOf({ kind: 'vote' }, { panel: 'log' }).join(' · ')).toBe(
      'RequestVote · term 3 · last entry 8 (term 2)',
    );
    expect(textsOf({ kind: 'append' }, { panel: 'log' }).join(' · ')).toBe(
      'AppendEntries · entry 9 · after 8 (term 2)',
    );
  });

  it.each([
    [[], ['call']],
    [['messages'], ['call', 'vote']],
    [['heartbeats'], ['call', 'heartbeat', 'heartbeat-ack']],
  ] as const)('is drawn with the details %j if it is one of %j', (details, shown) => {
    const kinds = ['call', 'vote', 'heartbeat', 'heartbeat-ack'] as const;
    const messages = kinds.map((kind) => sampleMessage({ kind }));
    expect(shownMessages(messages, pictureOf(details)).map(({ kind }) => kind)).toEqual(shown);
  });
});

describe('a client', () => {
  const entry = (
    line: string,
    text: string,
    rest: Partial<TranscriptEntry> = {},
  ): TranscriptEntry => ({
    at: 10,
    client: 'anna',
    member: 'etcd-2',
    line: `etcdctl ${line}`,
    input: '',
    output: [{ at: 20, text, isError: text.includes('Error') }],
    isCurrent: true,
    ...rest,
  });
  const busy: ClientView = {
    name: 'anna_1',
    frozen: false,
    activity: 'put color blue',
    endpoint: 'localhost:2579',
  };
  const shown = (
    now: number,
    transcript: readonly TranscriptEntry[],
    clients: readonly ClientView[] = [],
  ): string[] =>
    clientTexts(
      { now, clients, members: sampleMembers(3) },
      { transcript, highlights: [] },
      words,
    ).map(({ title, request, result, member }) =>
      [title, request, result, member].filter(Boolean).join(' | '),
    );

  it('waits until the response arrives', () => {
    const put = [entry('--command-timeout=1s put color blue', 'OK\n')];
    expect(shown(15, put, [busy])).toEqual(['anna | put color blue | waiting… | etcd-3']);
    expect(shown(15, put, [{ ...busy, frozen: true }])).toEqual([
      'anna | put color blue | frozen | etcd-3',
    ]);
    expect(shown(20, put)).toEqual(['anna | put color blue | OK | etcd-2']);
  });

  it('marks the result of a serializable read', () => {
    expect(shown(30, [entry('get x --consistency=s', 'x\nfig\n')])).toEqual([
      'anna | get x | fig (serializable) | etcd-2',
    ]);
  });

  it('is shown as crashed once it has been killed', () => {
    const killed = [entry('lease keep-alive 1', 'keepalived\nkeepalived\n', { killedAt: 40 })];
    expect(shown(39, killed)[0]).not.toContain('crashed');
    expect(shown(40, killed)).toEqual(['anna | lease keep-alive 1 | crashed | etcd-2']);
  });

  it.each([
    ['get color', 'color\nblue\n', 'blue'],
    ['get color', '', 'not found'],
    ['put a b', '{"level":"warn"}\nError: etcdserver: request timed out\n', 'request timed out'],
    ['txn', 'FAILURE\n\ncolor\nred\n', 'FAILURE'],
    ['watch color', 'PUT\ncolor\nred\nPUT\ncolor\nblue\n', 'PUT color blue'],
    ['member list', '+---+\n| ID |\n+---+\n', 'done'],
  ])('summarizes the output of %s, %j, as %s', (line, output, result) => {
    expect(shown(30, [entry(line, output)])).toEqual([`anna | ${line} | ${result} | etcd-2`]);
  });

  it.each([
    ['one key', '/a\n\n', '/a'],
    ['two keys, without taking the second for a value', '/a\n\n/b\n\n', 'done'],
    ['no keys', '', 'not found'],
  ])('summarizes a get --keys-only that lists %s', (_, output, result) => {
    expect(shown(30, [entry('get / --prefix --keys-only', output)])).toEqual([
      `anna | get / | ${result} | etcd-2`,
    ]);
  });

  it.each(['you', 'client'])('has a translated name if it is called %s', (client) => {
    const picture = { ...englishPicture, client: { ...englishPicture.client, name: '客户端' } };
    const texts = clientTexts(
      { now: 30, clients: [], members: [] },
      { transcript: [entry('put a b', 'OK', { client })], highlights: [] },
      { ...words, picture },
    );
    expect(texts.map(({ title }) => title)).toEqual(['客户端']);
  });

  it.each([
    ['sleep 3', 'lock mutex', 'holds the lock', 'waiting…'],
    ['sleep 3', 'sleep 60', 'running…', 'holds the lock'],
  ])('names one lock holder while two clients run %s and %s', (first, second, anna, ben) => {
    const transcript = ['anna', 'ben'].map((client) =>
      entry('lock mutex', '', { client, output: [] }),
    );
    const clients = [
      { ...busy, name: 'anna', activity: first },
      { ...busy, name: 'ben', activity: second },
    ];
    expect(shown(30, transcript, clients)).toEqual([
      `anna | lock mutex | ${anna} | etcd-3`,
      `ben | lock mutex | ${ben} | etcd-3`,
    ]);
  });

  it('shows the response to a request while an earlier command keeps running', () => {
    const transcript = [entry('lock mutex', 'mutex/1\n'), entry('txn', 'SUCCESS\n')];
    expect(shown(30, transcript, [{ ...busy, activity: 'lock mutex' }])).toEqual([
      'anna | txn | SUCCESS | etcd-3',
    ]);
  });

  it('is placed after an earlier client of the same member', () => {
    const transcript = ['web', 'proxy'].map((client) => entry('put a b', 'OK', { client }));
    const frame = { now: 30, clients: [], members: sampleMembers(3) };
    const texts = clientTexts(frame, { transcript, highlights: [] }, words);
    expect(texts.map(({ title }) => title)).toEqual(['web', 'proxy']);
  });

  it('is hidden if only an earlier step used it', () => {
    expect(shown(30, [entry('put a b', 'OK\n', { isCurrent: false })])).toEqual([]);
  });

  it('shows no earlier result before the request of this step is sent', () => {
    const transcript = [
      entry('put a b', 'OK\n', { isCurrent: false }),
      entry('get a', 'a\nb\n', { at: 40 }),
    ];
    expect(shown(30, transcript)).toEqual(['anna | etcd-2']);
  });
});

it('shows a member only the message that reaches it next', () => {
  const messages = [
    sampleMessage({ to: 'etcd-3', arrivesAt: 3 }),
    sampleMessage({ to: 'etcd-3', arrivesAt: 2 }),
    sampleMessage({ to: 'etcd-2', arrivesAt: 1 }),
  ];
  expect(arrivingNext(messages, 'etcd-3')).toEqual([messages[1]]);
});
