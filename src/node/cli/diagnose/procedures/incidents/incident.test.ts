import { expect, it } from 'vitest';

import { SELF_MANAGED } from '#analysis/findings/setup.ts';
import { FAULTS } from '#node/cli/diagnose/procedures/incidents/faults.ts';
import { generateIncident } from '#node/cli/diagnose/procedures/incidents/incident.ts';

it('covers every fault, size and platform in the first 100 seeds', () => {
  const incidents = Array.from({ length: 100 }, (_, at) => generateIncident(at + 1));
  expect(new Set(incidents.flatMap(({ faults }) => faults))).toEqual(new Set(Object.keys(FAULTS)));
  expect(new Set(incidents.map(({ members }) => members.length))).toEqual(new Set([1, 2, 3, 5]));
  expect(new Set(incidents.map(({ platform }) => platform))).toEqual(new Set(SELF_MANAGED));
});
