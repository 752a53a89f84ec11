import { describe, expect, it } from 'vitest';

import { withLegacyWording } from '#terminal/play/legacy-wording.ts';
import { SHELL_HELP } from '#terminal/shell/commands/shell-help.ts';

// The scenario and reachability tests cover the messages that a short command can trigger.
describe('withLegacyWording', () => {
  it.each([
    [SHELL_HELP, 'the world: kill, partition, slow down, let time pass; play help'],
    [SHELL_HELP, 'Ctrl-C ends what runs, a second one kills it.'],
    [
      '# etcd-1 is using that address. Stop all members with `play kill all`, or choose other ports with the --listen-… flags.',
      '# etcd-1 has that address here',
    ],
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
    [
      'play: a.play:2: the command is blocked, and no pending event can unblock it',
      'it waits for nothing that could come',
    ],
    [
      'play: a.play:2: the command did not finish within 600 s of virtual time',
      'it has not ended within 600 s',
    ],
    [
      'play: commit requires an index, and other actions do not accept one',
      'an index is said with commit, and with nothing else',
    ],
    [
      'play: etcd-1: cannot upgrade from 3.4 directly to 3.6 (use --etcd 3.5 first)',
      'etcd-1: from 3.4 the way to 3.6 goes by 3.5 (--etcd 3.5 first)',
    ],
    [
      'play: "all" cannot be a member\'s name here: it is reserved for selecting members by role or number',
      'here: it means members by role or number',
    ],
    ['play: no added member is waiting to start as x', 'no added member waits to be started as x'],
  ])('restores %s', (current, legacy) => {
    expect(withLegacyWording(current)).toContain(legacy);
  });

  it('removes a hint that the legacy error did not have', () => {
    const error = 'play: play heal does not accept the argument "x" (see play help)\n';
    expect(withLegacyWording(error)).toBe('play: play heal takes no "x"\n');
  });

  it('leaves the errors of other programs unchanged', () => {
    expect(withLegacyWording('grep: no matching member')).toBe('grep: no matching member');
  });
});
