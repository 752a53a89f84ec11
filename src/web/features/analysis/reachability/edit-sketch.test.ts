import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { memberLine } from '#analysis/reachability/format.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { sketchFromText } from '#analysis/reachability/examples.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import {
  withCommitted,
  withDeath,
  withEntry,
  withMember,
  withoutEntry,
  withoutMember,
  withOwnTerm,
  withRole,
  withTerm,
} from '#web/features/analysis/reachability/edit-sketch.ts';

const lines = (drawing: StateSketch): readonly string[] => drawing.map(memberLine);
const START = sketchFromText('S1 leader 3: 1 2* 3\nS3: 1');

describe('editing a state sketch', () => {
  it('edits individual entries', () => {
    const cell = { member: 0, entry: 1 };
    expect(lines(withTerm(START, cell, 4))[0]).toBe('S1 leader 3: 1 4* 3');
    expect(lines(withTerm(START, cell, 0))[0]).toBe('S1 leader 3: 1* _ 3');
    expect(lines(withTerm(START, { member: 0, entry: 2 }, 0))[0]).toBe('S1 leader 3: 1 2*');
    expect(lines(withoutEntry(START, cell))[0]).toBe('S1 leader 3: 1* 3');
    expect(lines(withCommitted(START, { member: 0, entry: 2 }))[0]).toBe('S1 leader 3: 1 2 3*');
    expect(lines(withCommitted(START, cell))[0]).toBe('S1 leader 3: 1* 2 3');
    expect(lines(withEntry(START, 1))[1]).toBe('S3: 1 1');
  });

  it('edits individual members', () => {
    expect(lines(withRole(START, 0, 'any'))[0]).toBe('S1: 1 2* 3');
    expect(lines(withRole(START, 0, 'unknown'))[0]).toBe('S1: ?');
    expect(lines(withRole(withRole(START, 0, 'unknown'), 0, 5))[0]).toBe('S1 leader 5:');
    expect(lines(withOwnTerm(START, 0, 5))[0]).toBe('S1 term 5: 1 2* 3');
    expect(lines(withRole(withOwnTerm(START, 0, 5), 0, 4))[0]).toBe('S1 leader 4: 1 2* 3');
    expect(lines(withOwnTerm(withRole(START, 0, 'unknown'), 0, 0))[0]).toBe('S1 term 0: ?');
    expect(lines(withDeath(START, 0, true))[0]).toBe('S1 leader 3 dead: 1 2* 3');
    expect(lines(withDeath(withDeath(START, 0, true), 0, false))).toEqual(lines(START));
    expect(lines(withMember(START))).toEqual([...lines(START), 'S2: 1']);
    expect(lines(withoutMember(START, 0))).toEqual(['S3: 1']);
    expect(withoutMember(withoutMember(START, 0), 0)).toHaveLength(1);
  });

  it('stays valid after any sequence of edits', async () => {
    const change = fc.tuple(fc.nat(8), fc.nat(8), fc.nat(19), fc.nat(25));
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 60 }), (changes) => {
        let state: StateSketch = START;
        for (const [what, place, entry, term] of changes) {
          const member = place % state.length;
          const length = state[member]?.log?.length ?? 0;
          const cell = { member, entry: entry % Math.max(1, length) };
          if (what === 0) state = withMember(state);
          else if (what === 1) state = withEntry(state, member);
          else if (what === 2)
            state = withRole(state, member, term === 0 ? 'unknown' : Math.min(20, term));
          else if (what === 7) state = withOwnTerm(state, member, Math.min(20, term));
          else if (what === 8) state = withDeath(state, member, term > 12);
          else if (length === 0) continue;
          else if (what === 3) state = withTerm(state, cell, term);
          else if (what === 4) state = withCommitted(state, cell);
          else if (what === 5) state = withoutEntry(state, cell);
          else state = withoutMember(state, member);
        }
        expect(parseSketch(lines(state).join('\n'))).toEqual({ type: 'ok', drawing: state });
      }),
    );
  });
});
