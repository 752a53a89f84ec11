import { describe, expect, it } from 'vitest';
import type { Headline } from '#protocol/frame.ts';
import { english } from '#i18n/en/page.ts';
import { quorumAdvice } from '#web/features/client/quorum-advice.ts';

const LOST: Headline = { type: 'no-leader', electing: [], quorumPossible: false, rescue: [] };

describe('quorumAdvice', () => {
  it('says nothing during startup or an ordinary election', () => {
    expect(quorumAdvice({ type: 'booting' }, english)).toBeUndefined();
    expect(quorumAdvice({ ...LOST, quorumPossible: true }, english)).toBeUndefined();
  });

  it('names the members to restart', () => {
    expect(quorumAdvice({ ...LOST, rescue: ['etcd-1'] }, english)).toBe(
      'No quorum. Restart etcd-1 or click Repair everything.',
    );
  });

  it('suggests a repair only if it would help', () => {
    expect(quorumAdvice({ ...LOST, remedy: { type: 'heal' } }, english)).toContain('Repair');
    expect(quorumAdvice(LOST, english)).toContain('cannot restore it');
  });
});
