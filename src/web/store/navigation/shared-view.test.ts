/** Tests for the view state in shared links. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_PREFERENCES } from '#web/store/saved/preferences.ts';
import { readView, viewOf } from '#web/store/navigation/shared-view.ts';
import { NO_PROGRESS } from '#web/store/saved/course-progress.ts';
import { initialPlaygroundState } from '#web/store/state.ts';

describe('shared view', () => {
  it('round-trips through a link', () => {
    const preferences = {
      ...DEFAULT_PREFERENCES,
      stage: 'time',
      rail: true,
      railTab: 'safety',
      terminal: true,
    } as const;
    const state = initialPlaygroundState(preferences, NO_PROGRESS, 'en', 'light');
    expect(readView(viewOf(state, false))).toEqual({
      at: 0,
      playing: false,
      takes: undefined,
      preferences: {
        stage: 'time',
        table: false,
        log: undefined,
        rail: false,
        railTab: 'safety',
        terminal: false,
      },
      panels: ['details', 'terminal'],
    });
  });

  it('includes the taken-over member', () => {
    const state = initialPlaygroundState(DEFAULT_PREFERENCES, NO_PROGRESS, 'en', 'light');
    const takeover = { member: 'etcd-3', asked: undefined, answers: 0, last: undefined };
    expect(readView(viewOf({ ...state, takeover }, true)).takes).toBe('etcd-3');
  });

  it('yields only valid values for arbitrary input', async () => {
    await fc.assert(
      fc.property(
        fc.dictionary(
          fc.constantFrom('at', 'time', 'stage', 'panels', 'other'),
          fc.string({ maxLength: 100 }),
        ),
        (view) => {
          const { at, preferences } = readView(view);
          expect(at === undefined || Number.isSafeInteger(at)).toBe(true);
          expect([undefined, 'ring', 'time']).toContain(preferences.stage);
        },
      ),
    );
  });
});
