/** Compares the search with brute force on every small sketch. */
import { describe, expect, it } from 'vitest';

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { prefixesOf } from '#analysis/reachability/prefixes.ts';
import { findRuleViolation } from '#analysis/reachability/rules.ts';
import { findPathToSketch } from '#analysis/reachability/search.ts';
import { allStates } from '#analysis/reachability/testing/all-states.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

const MEMBERS = 3;
/** Limits for sketches. Runs may need more terms to reach them. */
const [TERMS, ENTRIES] = [3, 2];
const logs: string[] = [''];
for (const log of logs)
  if (log.length < ENTRIES)
    for (let term = Math.max(1, Number(log.at(-1) ?? 0)); term <= TERMS; term++)
      logs.push(`${log}${term}`);

/**
 * Returns a state's key. Members are written as `log`, `log/term` for a leader, `log,term` for a
 * member in that term, or `?`. The committed prefix follows a bar.
 */
const nameOf = (members: readonly string[], committed = ''): string =>
  `${members.toSorted().join(' ')}|${committed}`;

/**
 * Returns all true sketches of reachable states, with at most one unknown member, one leader, or
 * two explicit terms, plus the committed prefix.
 */
function claims(): ReadonlySet<string> {
  const said = new Set<string>();
  for (const { members, committed } of allStates(MEMBERS, TERMS + 2, ENTRIES)) {
    const all = members.map(({ log }) => log);
    for (let length = 0; length <= committed.length; length++) {
      const known = committed.slice(0, length);
      said.add(nameOf(all, known));
      for (const place of all.keys()) said.add(nameOf(all.with(place, '?'), known));
      for (const [place, { log, leads }] of members.entries())
        if (leads > 0) said.add(nameOf(all.with(place, `${log}/${leads}`), known));
      if (length > 0) continue;
      for (const [place, { log, term }] of members.entries())
        for (let own = term; own <= TERMS; own++) {
          const one = all.with(place, `${log},${own}`);
          said.add(nameOf(one));
          for (const [other, { log: second, term: least }] of members.entries())
            if (other !== place)
              for (let its = least; its <= TERMS; its++)
                said.add(nameOf(one.with(other, `${second},${its}`)));
        }
    }
  }
  return said;
}

function drawingOf(members: readonly string[], committed: string): StateSketch {
  const marked = members.findIndex(
    (one) => one !== '?' && one.startsWith(committed) && committed !== '',
  );
  return members.map((one, place) => {
    const [log = '', leads, term] = /^([^/,]*)(?:\/(\d))?(?:,(\d))?$/.exec(one)?.slice(1) ?? [];
    return {
      name: `m${place}`,
      leads: leads === undefined ? undefined : Number(leads),
      term: term === undefined ? undefined : Number(term),
      isDead: false,
      log: one === '?' ? undefined : Array.from(log, Number),
      committed: place === marked ? committed.length : 0,
    };
  });
}

describe('every sketch of three members with short logs', () => {
  it('is reachable exactly when brute force reaches it', FULL_RUN_ONLY, () => {
    const reached = claims();
    const wrong: string[] = [];
    let [possible, impossible] = [0, 0];
    const ask = (members: readonly string[], committed: string): void => {
      const drawing = drawingOf(members, committed);
      const isPossible =
        findRuleViolation(drawing) === undefined &&
        findPathToSketch(drawing, prefixesOf(drawing), { emptyEntry: false, stepsMax: 10_000 })
          .type === 'found';
      if (isPossible) possible++;
      else impossible++;
      const name = nameOf(members, committed);
      if (isPossible !== reached.has(name))
        wrong.push(`${isPossible ? 'possible' : 'impossible'}: ${name}`);
    };
    for (const [i, a] of logs.entries())
      for (const [j, b] of logs.slice(0, i + 1).entries())
        for (const c of [...logs.slice(0, j + 1), '?']) {
          const all = [a, b, c];
          ask(all, '');
          for (let length = 1; length <= a.length; length++) ask(all, a.slice(0, length));
          if (c === '?') continue;
          for (let term = 1; term <= TERMS; term++) ask([`${a}/${term}`, b, c], '');
          for (let term = 0; term <= TERMS; term++)
            for (let other = 0; other <= TERMS; other++) {
              ask([a, `${b},${term}`, `${c},${other}`], '');
              ask([`${a},${term}`, b, `${c},${other}`], '');
            }
        }
    expect(wrong).toEqual([]);
    expect(Math.min(possible, impossible)).toBeGreaterThan(200);
  });
});
