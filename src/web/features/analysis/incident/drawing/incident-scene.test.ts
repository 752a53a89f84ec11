import { describe, expect, it } from 'vitest';

import { incidentAxis } from '#web/features/analysis/incident/drawing/incident-axis.ts';
import { INCIDENT, incidentScene } from '#web/features/analysis/incident/drawing/incident-scene.ts';
import { sampleIncident } from '#web/shared/testing/sample-incident.ts';

describe('incident time axis', () => {
  it('is linear except for long idle periods', () => {
    const axis = incidentAxis([0, 1000, 5000, 3_600_000, 3_601_000], 10, 1000);
    expect(axis.x(0)).toBe(10);
    expect(axis.x(5000) - axis.x(1000)).toBeCloseTo(4 * (axis.x(1000) - axis.x(0)), 0);
    expect(axis.gaps).toHaveLength(1);
    expect(axis.gaps[0]?.length).toBe(3_592_000);
    expect(axis.x(3_601_000)).toBe(1000);
  });

  it('is monotonic and exceeds the available width when there are many events', () => {
    const instants = Array.from({ length: 60 }, (_, at) => at * at * 100);
    const { x, width } = incidentAxis(instants, 0, 100);
    expect(instants.every((at, i) => i === 0 || x(at) >= x(instants[i - 1] ?? 0))).toBe(true);
    expect(width).toBeGreaterThan(100);
    expect(incidentAxis([5], 0, 100).x(5)).toBeLessThanOrEqual(100);
  });
});

describe('incident lanes', () => {
  it("shows each term's leader and flags inferred events", () => {
    const scene = incidentScene(sampleIncident(), 8, 900);
    expect(scene.terms.map(({ term, leader }) => `${term} ${leader}`)).toEqual(['7 b2', '8 db-1']);
    const lane = scene.lanes.find(({ member }) => member === 'b2');
    expect(lane).toMatchObject({ hasLog: false, marks: [{ what: 'kill', isSuggested: true }] });
    expect(lane?.spans.map(({ role, isSuggested }) => [role, isSuggested])).toEqual([
      ['leader', false],
      ['down', true],
    ]);
    expect(scene.lanes.find(({ member }) => member === 'db-1')?.slow).toHaveLength(1);
  });

  it("shows an event's time uncertainty based on the reporting clock", () => {
    const lane = (doubt: number) =>
      incidentScene(
        { ...sampleIncident(), clocks: [{ member: 'db-1', shift: 0, doubt }] },
        8,
        900,
      ).lanes.find(({ member }) => member === 'b2');
    expect(lane(2)?.ranges).toEqual([]);
    const [mark, range] = [
      lane(1000)?.marks[0]?.x ?? NaN,
      lane(1000)?.ranges[0] ?? { x: NaN, width: NaN },
    ];
    expect(range.x).toBeLessThan(mark);
    expect(range.x + range.width).toBeGreaterThan(mark);
  });

  it('does not overlap marks', () => {
    const incident = sampleIncident();
    const [event] = incident.events;
    if (event === undefined) throw new Error('nothing happened');
    const events = [0, 1, 2].map((after) => ({
      ...event,
      what: 'start' as const,
      at: event.at + after,
    }));
    const marks = incidentScene({ ...incident, events }, 8, 900).lanes.flatMap(
      (lane) => lane.marks,
    );
    expect(marks).toHaveLength(3);
    expect(
      marks.every(({ x }, at) => at === 0 || x - (marks[at - 1]?.x ?? 0) >= INCIDENT.mark),
    ).toBe(true);
  });
});
