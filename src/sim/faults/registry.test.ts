import { describe, expect, it } from 'vitest';

import { PLAY_HELP } from '#sim/commands/play-help.ts';
import { faultFlags, FAULTS } from '#sim/faults/registry.ts';

describe('the fault registry', () => {
  it('has one definition per type', () => {
    const types = FAULTS.map(({ type }) => type);
    expect(types).toEqual([...new Set(types)]);
  });

  it.each(FAULTS)('has help for play $type and each of its flags', (fault) => {
    const usage = PLAY_HELP.split('\n').filter((line) =>
      line.split(' ')[1]?.split('|').includes(fault.type),
    );
    expect(usage).not.toEqual([]);
    for (const name of Object.keys(faultFlags(fault))) expect(usage.join()).toContain(`--${name}`);
  });
});
