/** Tests for the Mermaid and ShiViz exports. */
import { describe, expect, it } from 'vitest';
import type { FlightRecord, SpaceTimeData } from '#protocol/space-time.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { english } from '#i18n/en/page.ts';
import { selectionFilter } from '#web/features/space-time/drawing/flights-of-selection.ts';
import { MERMAID_MESSAGES_MAX, formatMermaid } from '#web/features/share/drawing/mermaid-text.ts';
import { formatShiviz } from '#web/features/share/drawing/shiviz-text.ts';

const flight = (id: number, changed: Partial<FlightRecord> = {}): FlightRecord => ({
  id,
  kind: 'append',
  from: 'etcd-1',
  to: 'etcd-2',
  sentAt: 1_000_000,
  endedAt: 1_004_000,
  lost: false,
  term: 2,
  entries: 1,
  label: 'put foo bar',
  ...changed,
});

const history = (changed: Partial<SpaceTimeData> = {}): SpaceTimeData => ({
  since: 0,
  members: ['etcd-1', 'etcd-2'],
  clients: ['you'],
  flights: [
    flight(1, {
      from: 'you',
      to: 'etcd-1',
      kind: 'call',
      sentAt: 996_000,
      endedAt: 999_000,
      term: 0,
    }),
    flight(2),
    flight(3, {
      from: 'etcd-2',
      to: 'etcd-1',
      kind: 'append-ack',
      sentAt: 1_006_000,
      endedAt: 1_010_000,
      label: '',
    }),
    flight(4, { sentAt: 1_020_000, lost: true }),
  ],
  roles: [{ lane: 'etcd-1', at: 300_000, role: 'leader', term: 2 }],
  lives: [{ lane: 'etcd-2', at: 1_025_000, life: 'dead' }],
  saves: [],
  applied: [{ lane: 'etcd-1', at: 1_010_000, index: 9 }],
  ...changed,
});

const setting = {
  from: 0,
  to: 2_000_000,
  messages: english,
  nameOf: (lane: string): string => lane,
} as const;

describe('Mermaid export', () => {
  it('lists messages, role changes and lifecycle changes in time order', () => {
    expect(formatMermaid(history(), setting)).toMatchInlineSnapshot(`
      "sequenceDiagram
          participant p0 as you
          participant p1 as etcd-1
          participant p2 as etcd-2
          Note over p1: leader, term 2
          p0->>p1: request: put foo bar, 0.996 s
          p1->>p2: AppendEntries (term 2): put foo bar, 1.000 s
          p2-->>p1: acknowledgment (term 2), 1.006 s
          p1-xp2: AppendEntries (term 2): put foo bar, 1.020 s
          Note over p2: down
      "
    `);
  });

  it('limits output to the time range and the maximum message count', () => {
    expect(formatMermaid(history(), { ...setting, from: 1_015_000 })).not.toContain('p0->>');
    const many = history({
      flights: Array.from({ length: 1000 }, (_, i) => flight(i, { sentAt: i * 1000 })),
    });
    const arrows = formatMermaid(many, setting).match(/->>/g) ?? [];
    expect(arrows).toHaveLength(MERMAID_MESSAGES_MAX);
  });

  it('includes only related messages when there is a selection', () => {
    const nothing = { causes: new Set<number>(), effects: new Set<number>() };
    const ofClient = formatMermaid(history(), {
      ...setting,
      only: selectionFilter({ type: 'client', name: 'you' }, nothing),
    });
    expect(ofClient).toContain('p0->>p1: request');
    expect(ofClient).not.toContain('etcd-2');
    const request = { causes: new Set([2]), effects: new Set([3]) };
    const ofMessage = formatMermaid(history(), {
      ...setting,
      only: selectionFilter({ type: 'message', id: 2 }, request),
    });
    expect(ofMessage.match(/->>/g)).toHaveLength(2);
    expect(ofMessage).not.toContain('-x');
    expect(selectionFilter({ type: 'key', key: 'foo' }, nothing)).toBeUndefined();
  });

  it('escapes special characters in labels', () => {
    const text = formatMermaid(
      history({ flights: [flight(1, { label: 'put a;b #c\nNote over p0: no' })] }),
      setting,
    );
    expect(text).toContain('put a#59;b #35;c Note over p0: no');
    expect(text.split('\n').filter((line) => line.includes('no')).length).toBe(1);
  });

  it.each([
    ['a<br>b', 'a#60;br#62;b'],
    ['<b>名字</b>', '#60;b#62;名字#60;/b#62;'],
    ['$$x$$', '#36;#36;x#36;#36;'],
    ['&lt;', '#38;lt#59;'],
    ['%%{init: {}}%%', '#37;#37;{init#58; {}}#37;#37;'],
    ['`a`', '#96;a#96;'],
    ['style a:<', 'style a#58;#60;'],
  ])('escapes markup in labels and names: %s', (label, escaped) => {
    const text = formatMermaid(history({ flights: [flight(1, { label })] }), {
      ...setting,
      nameOf: () => label,
    });
    expect(text).toContain(`: ${escaped}, `);
    expect(text).toContain(` as ${escaped}\n`);
  });

  it("uses the page's language", () => {
    expect(formatMermaid(history(), { ...setting, messages: chinese })).toContain(
      chinese.roles.leader,
    );
  });
});

describe('ShiViz export', () => {
  it("merges the sender's vector clock into each receive event", () => {
    const text = formatShiviz(history(), english);
    const events = [...text.matchAll(/(?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})\n/g)];
    expect(events).toHaveLength(text.trim().split('\n').length / 2);
    const clocks = events.map((event) => ({
      event: event.groups?.['event'] ?? '',
      host: event.groups?.['host'] ?? '',
      // Generated by this test.
      clock: JSON.parse(event.groups?.['clock'] ?? '{}') as Record<string, number>,
    }));
    const received = clocks.find(({ host, event }) => host === 'etcd-2' && event.includes('←'));
    expect(received?.clock).toEqual({ 'etcd-2': 1, 'etcd-1': 3, you: 1 });
    for (const lane of ['you', 'etcd-1', 'etcd-2']) {
      const own = clocks.filter(({ host }) => host === lane).map(({ clock }) => clock[lane]);
      expect(own).toEqual(own.map((_, i) => i + 1));
    }
  });

  it('omits the receive event of a lost message', () => {
    expect(formatShiviz(history(), english).match(/← etcd-1 AppendEntries/g)).toHaveLength(1);
  });

  it('is empty for a history without events', () => {
    expect(
      formatShiviz(
        {
          since: 0,
          members: [],
          clients: [],
          flights: [],
          roles: [],
          lives: [],
          saves: [],
          applied: [],
        },
        english,
      ),
    ).toBe('');
  });
});
