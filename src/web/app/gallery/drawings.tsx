/**
 * Sample drawings built from fixed data, used by the development gallery and the SVG snapshot
 * tests.
 */

import type { JSX } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { BookmarkView, BranchView } from '#protocol/controller.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import type { FlightRecord, SpaceTimeData } from '#protocol/space-time.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { IncidentDrawing } from '#web/features/analysis/incident/drawing/IncidentDrawing.tsx';
import { incidentScene } from '#web/features/analysis/incident/drawing/incident-scene.ts';
import { LogDrawing } from '#web/features/log/drawing/LogDrawing.tsx';
import { logScene } from '#web/features/log/drawing/log-scene.ts';
import { logStrip, stripColumns } from '#web/features/log/drawing/log-strip.ts';
import {
  BundleDrawing,
  MessageGlyph,
} from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { FlightLayer } from '#web/features/cluster/drawing/flight/FlightLayer.tsx';
import type { MessageForm } from '#web/features/cluster/drawing/flight/message-place.ts';
import { SpaceTimeDrawing } from '#web/features/space-time/drawing/SpaceTimeDrawing.tsx';
import { spaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { decisionPointScene } from '#web/features/timeline/drawing/decision-point-scene.ts';
import { TIMELINE_ROWS, TimelineDrawing } from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import { timelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { timelineStrip } from '#web/features/timeline/drawing/timeline-strip.ts';
import { TimelineStripDrawing } from '#web/features/timeline/drawing/TimelineStripDrawing.tsx';
import { sampleIncident } from '#web/shared/testing/sample-incident.ts';
import { sampleMember, sampleMembers, sampleMessage } from '#web/shared/testing/samples.ts';
import { MemberSample } from '#web/features/cluster/drawing/MemberSample.tsx';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';

export interface SampleDrawing {
  readonly name: string;
  readonly draw: (
    messages: LocaleMessages,
    incidentMessages?: typeof englishIncident,
  ) => JSX.Element;
}

const nothing = (): void => undefined;

const member = (name: string, changed: Partial<MemberView>, now?: number): SampleDrawing => ({
  name: `member, ${name}`,
  draw: (messages) => (
    <svg width={120} height={130} viewBox="-60 -70 120 130">
      <MemberSample member={sampleMember(1, changed)} radius={36} messages={messages} now={now} />
    </svg>
  ),
});

const FORMS: readonly MessageForm[] = [
  'append',
  'ack',
  'nack',
  'vote',
  'vote-yes',
  'vote-no',
  'heartbeat',
  'snapshot',
  'client',
  'client-answer',
  'other',
];

/**
 * Renders members, links, partitions and messages as the cluster view does, without its buttons.
 */
function ring(count: number, width: number, height: number, messages: LocaleMessages): JSX.Element {
  const members = sampleMembers(count).map((each, at) => ({
    ...each,
    ...(at === 1 ? { role: 'leader' as const, term: 3 } : {}),
    ...(at === 2 ? { life: 'dead' as const } : {}),
  }));
  const sides =
    count < 5
      ? []
      : [members.slice(0, 2).map(({ name }) => name), members.slice(2).map(({ name }) => name)];
  const scene = clusterViewScene(
    { members, clients: [], links: [], partition: sides },
    { width, height, messages },
  );
  const inFlight = [
    sampleMessage({ from: 'etcd-2', to: 'etcd-1' }),
    sampleMessage({
      id: 2,
      kind: 'vote',
      from: 'etcd-1',
      to: 'etcd-3',
      lost: { at: 0.4, reason: 'cut' },
    }),
  ];
  return (
    <ClusterDrawing scene={scene}>
      <FlightLayer scene={scene} now={3000} messages={inFlight} words={messages} />
    </ClusterDrawing>
  );
}

const rings: readonly SampleDrawing[] = [1, 3, 5, 7, 9].map((count) => ({
  name: `ring of ${count}`,
  draw: (messages) => ring(count, 720, 460, messages),
}));

const cell = (index: number, changed: Partial<LogCell> = {}): LogCell => ({
  index,
  term: 2,
  kind: 'normal',
  label: `k${index}=v`,
  committed: true,
  applied: true,
  stable: true,
  ...changed,
});
const open = { committed: false, applied: false };

const log: SampleDrawing = {
  name: 'log: a conflict, match and next, a compacted prefix',
  draw: (messages) => {
    const peer = { state: 'replicate' as const, inflight: 0, paused: false, active: true };
    const leader = sampleMember(1, {
      role: 'leader',
      progress: [
        { ...peer, name: 'etcd-2', match: 6, next: 7 },
        { ...peer, name: 'etcd-3', match: 7, next: 8 },
      ],
      log: {
        compactedTo: 0,
        bootstrapTo: 4,
        cells: [
          cell(5),
          cell(6),
          cell(7, { term: 3, kind: 'empty', label: '' }),
          cell(8, { term: 3, ...open }),
        ],
      },
    });
    const stale = sampleMember(2, {
      log: {
        compactedTo: 0,
        bootstrapTo: 4,
        cells: [cell(5), cell(6), cell(7, open), cell(8, { ...open, stable: false })],
      },
    });
    const compacted = sampleMember(3, {
      log: {
        compactedTo: 6,
        overwritten: [cell(7)],
        bootstrapTo: 4,
        cells: [cell(7, { term: 3, kind: 'empty', label: '' })],
      },
    });
    const rows = [leader, stale, compacted].map((row) => ({
      ...row,
      lastIndex: row.log.cells.at(-1)?.index ?? 0,
    }));
    const strip = logStrip(rows, 600, 26);
    const scene = logScene(rows, stripColumns(strip, strip), strip.row);
    const selected = { member: 'etcd-2', index: 7, term: 2 };
    return (
      <svg width={600} height={scene.height}>
        <LogDrawing {...{ scene, messages, leader, selected }} peers={leader.progress} />
      </svg>
    );
  },
};

const timelineItems: readonly TimelineItem[] = [
  { type: 'term', term: 1, from: 0, leader: undefined, leaderFrom: undefined },
  {
    type: 'term',
    term: 2,
    from: 1.1 * MICROS_PER_SECOND,
    leader: 'etcd-1',
    leaderFrom: 1.15 * MICROS_PER_SECOND,
  },
  { type: 'mark', at: 1.1 * MICROS_PER_SECOND, kind: 'election', label: 'etcd-1' },
  { type: 'mark', at: 2 * MICROS_PER_SECOND, kind: 'command', label: 'etcdctl put a 1' },
  { type: 'mark', at: 2.6 * MICROS_PER_SECOND, kind: 'cut', label: 'etcd-1 / etcd-2,etcd-3' },
  { type: 'mark', at: 3.4 * MICROS_PER_SECOND, kind: 'violation', label: 'election safety' },
];

const timeline: SampleDrawing = {
  name: 'timeline: terms, markers, commands, history',
  draw: (messages) => (
    <TimelineDrawing
      scene={timelineScene(timelineItems, 3 * MICROS_PER_SECOND, 720, 4 * MICROS_PER_SECOND)}
      messages={messages}
      now={3 * MICROS_PER_SECOND}
      head={4 * MICROS_PER_SECOND}
    />
  ),
};

const forgottenTimeline: SampleDrawing = {
  name: 'timeline: discarded history',
  draw: (messages) => (
    <TimelineDrawing
      scene={timelineScene(
        timelineItems,
        4 * MICROS_PER_SECOND,
        720,
        4 * MICROS_PER_SECOND,
        1.6 * MICROS_PER_SECOND,
      )}
      messages={messages}
      now={4 * MICROS_PER_SECOND}
    />
  ),
};

const decided = decisionPointScene(
  {
    type: 'decided',
    outcomeAt: 3.4 * MICROS_PER_SECOND,
    curves: [
      {
        line: 'recorded',
        points: [0, 1, 2, 3.4].map((second, at) => ({
          at: second * MICROS_PER_SECOND,
          yes: [3, 4, 9, 10][at] ?? 0,
          of: 10,
        })),
      },
      {
        line: 'untouched',
        points: [2.1, 2.2, 3.4].map((second, at) => ({
          at: second * MICROS_PER_SECOND,
          yes: at === 0 ? 0 : 6,
          of: 6,
        })),
      },
    ],
    steps: [
      {
        line: 'untouched',
        before: 2.1 * MICROS_PER_SECOND,
        at: 2.2 * MICROS_PER_SECOND,
        from: 0,
        to: 1,
        commands: ['play kill leader'],
      },
    ],
    replays: 58,
  },
  { head: 4 * MICROS_PER_SECOND, now: 4 * MICROS_PER_SECOND, width: 720 },
  TIMELINE_ROWS,
);

const decidedTimeline: SampleDrawing = {
  name: 'timeline: outcome probability',
  draw: (messages) => (
    <TimelineDrawing
      scene={timelineScene(timelineItems, 4 * MICROS_PER_SECOND, 720)}
      messages={messages}
      now={4 * MICROS_PER_SECOND}
      decided={decided}
    />
  ),
};

const branch = (id: number, changed: Partial<BranchView> = {}): BranchView => ({
  id,
  name: '',
  parent: id === 1 ? undefined : 1,
  forkedAt: 0,
  head: 4 * MICROS_PER_SECOND,
  current: false,
  ...changed,
});
const bookmarks: readonly BookmarkView[] = [
  { id: 1, branch: 1, at: MICROS_PER_SECOND, name: 'calm', here: true },
];

const strip: SampleDrawing = {
  name: 'timeline: bookmarks and branches',
  draw: (messages) => {
    const branches = [
      branch(1),
      branch(2, { current: true, forkedAt: 2 * MICROS_PER_SECOND }),
      branch(3, {
        forkedAt: MICROS_PER_SECOND,
        head: 3 * MICROS_PER_SECOND,
        name: 'without PreVote',
      }),
    ];
    const scene = timelineStrip(branches, bookmarks, {
      head: 4 * MICROS_PER_SECOND,
      now: 4 * MICROS_PER_SECOND,
      width: 720,
    });
    return (
      <TimelineStripDrawing
        strip={scene}
        messages={messages}
        onBookmark={nothing}
        onBranch={nothing}
      />
    );
  },
};

const flight = (id: number, changed: Partial<FlightRecord>): FlightRecord => ({
  id,
  kind: 'append',
  from: 'etcd-1',
  to: 'etcd-2',
  sentAt: MICROS_PER_SECOND,
  endedAt: MICROS_PER_SECOND + 4000,
  lost: false,
  term: 2,
  entries: 1,
  label: 'put foo bar',
  ...changed,
});

const history: SpaceTimeData = {
  since: 0,
  members: ['etcd-1', 'etcd-2', 'etcd-3'],
  clients: ['you'],
  flights: [
    flight(1, {
      kind: 'call',
      from: 'you',
      to: 'etcd-1',
      sentAt: MICROS_PER_SECOND - 4000,
      endedAt: MICROS_PER_SECOND,
    }),
    flight(2, {}),
    flight(3, { to: 'etcd-3', lost: true, endedAt: MICROS_PER_SECOND + 3000 }),
    flight(4, {
      kind: 'append-ack',
      from: 'etcd-2',
      to: 'etcd-1',
      sentAt: MICROS_PER_SECOND + 6000,
      endedAt: MICROS_PER_SECOND + 9000,
    }),
    flight(5, {
      kind: 'reply',
      from: 'etcd-1',
      to: 'you',
      sentAt: MICROS_PER_SECOND + 9500,
      endedAt: MICROS_PER_SECOND + 13_000,
    }),
  ],
  roles: [{ lane: 'etcd-1', at: 300_000, role: 'leader', term: 2 }],
  lives: [{ lane: 'etcd-3', at: MICROS_PER_SECOND + 11_000, life: 'dead' }],
  saves: [{ lane: 'etcd-2', from: MICROS_PER_SECOND + 4000, to: MICROS_PER_SECOND + 6000 }],
  applied: [{ lane: 'etcd-1', at: MICROS_PER_SECOND + 9200, index: 9 }],
};

const spaceTime: SampleDrawing = {
  name: 'space-time diagram: a put, a lost message, a crash',
  draw: (messages) => {
    const scene = spaceTimeScene(history, {
      now: MICROS_PER_SECOND + 20_000,
      span: 40_000,
      end: undefined,
      filter: { only: undefined, group: 'all', text: '' },
      width: 720,
      height: 300,
    });
    const related = { causes: new Set([1]), effects: new Set([4]) };
    return (
      <SpaceTimeDrawing
        scene={scene}
        messages={messages}
        nameOf={(lane) => lane}
        chosen={2}
        related={related}
      />
    );
  },
};

const messageSamples: readonly SampleDrawing[] = [
  ...FORMS.map((form): SampleDrawing => ({
    name: `message, ${form}`,
    draw: () => (
      <svg width={40} height={40} viewBox="-20 -20 40 40">
        <MessageGlyph form={form} />
      </svg>
    ),
  })),
  {
    name: 'message, grouped',
    draw: () => (
      <svg width={90} height={40} viewBox="-20 -20 90 40">
        <BundleDrawing
          bundle={{
            key: 'a',
            from: 'a',
            to: 'b',
            form: 'append',
            place: { x: 0, y: 0 },
            count: 128,
            entries: 300,
          }}
          label="many"
        />
      </svg>
    ),
  },
];

const incident: SampleDrawing = {
  name: 'incident of a real cluster',
  draw: (_page, incidentMessages = englishIncident) => (
    <IncidentDrawing
      scene={incidentScene(sampleIncident(), 8, 720, 1)}
      messages={incidentMessages}
      titleOf={String}
      onChoose={nothing}
    />
  ),
};

export const SAMPLE_DRAWINGS: readonly SampleDrawing[] = [
  member('follower with its timer', { timer: { startedAt: 0, firesAt: 1000, ticks: 10 } }, 400),
  member('leader', { role: 'leader' }),
  member('leader without a quorum', { role: 'leader', leadsWithoutQuorum: true }),
  member('candidate', { role: 'candidate' }),
  member('learner', { learner: true }),
  member('writing', { saving: true }),
  member('frozen', { life: 'frozen' }),
  member('down', { life: 'dead' }),
  member('not started yet', { life: 'dead', incarnation: 0 }),
  member('crashed', { life: 'crashed' }),
  ...messageSamples,
  ...rings,
  log,
  timeline,
  forgottenTimeline,
  decidedTimeline,
  strip,
  spaceTime,
  incident,
];
