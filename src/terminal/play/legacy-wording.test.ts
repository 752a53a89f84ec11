import { describe, expect, it } from 'vitest';

import { withLegacyWording } from '#terminal/play/legacy-wording.ts';

// The scenario and reachability tests cover the messages that a short command can trigger.
describe('withLegacyWording', () => {
  it.each([
    ['play: a latency range must have min <= max', 'range must not end before it begins'],
    [
      'play: this run started from the disks of an earlier run, so a script cannot reproduce it',
      'run began from the disks of an earlier one, and its commands alone do not lead to it',
    ],
    [
      'play: ca.pem and ca-key.pem are not a valid CA: remove them, or choose another with --ca',
      'are no authority: remove them, or name another with --ca',
    ],
    [
      'Found no run to this state and no proof that it is impossible within 9 steps.',
      'Neither a run that leads there nor a proof that there is none within 9 steps.',
    ],
    [
      'No rule forbids it, but the cluster did not reach this state in the generated run: x',
      'but the cluster did not follow the run that should lead there: x',
    ],
  ])('restores %s', (current, legacy) => {
    expect(withLegacyWording(current)).toContain(legacy);
  });

  it('leaves the errors of other programs unchanged', () => {
    expect(withLegacyWording('grep: no matching member')).toBe('grep: no matching member');
  });
});
