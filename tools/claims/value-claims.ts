/** Reads the members' stored values, and checks the key table's stale marks. */

import { EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import type { KeyCopies, KeyCopy } from '#protocol/data/key-copies.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { fieldChecker, isTrueCase, type Scope, type UnionChecks } from './checks.ts';
import { isAlive, type Evidence } from './evidence.ts';

/** A member's copy of a key. `value` is undefined if it does not have the key. */
interface Copy {
  readonly member: SimMember;
  readonly value: string | undefined;
  readonly revision: number;
}

export interface ValueScope extends Scope {
  /** The copies of each drawn key that can be read. */
  readonly copies: ReadonlyMap<string, readonly Copy[]>;
}

/** The last value that was read for each key. Long values are slow to decode. */
const lastValues = new Map<string, { readonly value: Bytes; readonly text: string }>();

function textOf(key: string, value: Bytes): string {
  const last = lastValues.get(key);
  if (last !== undefined && Buffer.compare(last.value, value) === 0) return last.text;
  const text = fromUtf8(value);
  lastValues.set(key, { value: value.slice(), text });
  return text;
}

/** Reads a key everywhere. A member that is down has the value at its last revision. */
export async function readCopies(key: string, run: Evidence): Promise<readonly Copy[]> {
  const copies: Copy[] = [];
  const sources = run.members.filter((each) => isAlive(each) && each.busy !== 'loading');
  for (const member of run.members) {
    const revision = member.status?.revision ?? 0;
    const source = isAlive(member)
      ? sources.find((each) => each === member)
      : sources.find(({ status }) => run.isSound && (status?.revision ?? 0) >= revision);
    if (source === undefined || revision === 0) continue;
    const query = { key: utf8(key), rangeEnd: EMPTY_BYTES, revision, limit: 1 };
    const found = await run.ask(source.name, { type: 'keys', ...query });
    const value = found?.keys[0]?.value;
    if (found?.error === '') copies.push({ member, value: value && textOf(key, value), revision });
  }
  return copies;
}

/** Long values are shortened, and unprintable characters are escaped. */
export const isShownAs = (value: string | undefined, shown: string): boolean =>
  value === shown ||
  (/[…\\]/.test(shown) && value?.startsWith(shown.replace(/[…\\].*/su, '')) === true);

interface Comparison {
  readonly own: Copy;
  /** The copies on the running members of the table. */
  readonly running: readonly Copy[];
}

const isOvertaken = ({ own, running }: Comparison): boolean =>
  running.some(({ revision, value }) => revision >= own.revision && value !== own.value);
const isNewest = ({ own, running }: Comparison): boolean => {
  const newest = Math.max(...running.map(({ revision }) => revision));
  return running.some(({ revision, value }) => revision === newest && value === own.value);
};

const COPY: UnionChecks<KeyCopy, Comparison> = {
  current: ({ value }, found) => isShownAs(found.own.value, value) && isNewest(found),
  stale: ({ value }, found) => isShownAs(found.own.value, value) && isOvertaken(found),
  missing: (_, found) => found.own.value === undefined && isOvertaken(found),
  absent: (_, found) => found.own.value === undefined && isNewest(found),
  unknown: (_, { own }) => !isAlive(own.member),
};

export const checkKeyTable = fieldChecker<KeyCopies, ValueScope>('stale values', {
  members: ({ members }, { run }) =>
    members.every(({ name, isDown }) => run.memberWas(name, (each) => isAlive(each) !== isDown)),
  rows: ({ members, rows }, { copies, run, verdicts }) => {
    for (const row of rows) {
      const read = members.map(({ name }) =>
        copies.get(row.key)?.find(({ member }) => member.name === name),
      );
      const running = read.flatMap((copy) => (copy && isAlive(copy.member) ? copy : []));
      for (const [column, copy] of row.copies.entries()) {
        const own = read[column];
        if (own === undefined) continue;
        const isTrue = isTrueCase(COPY, copy, { own, running });
        verdicts.add('stale values', `${copy.type} in the table`, isTrue, row, run.at);
      }
    }
  },
});
