/** The names of a manual cluster's members, clients and values. */

import { elementAt } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';

const CLIENTS = ['Anna', 'Ben', 'Cara', 'Dan', 'Eva', 'Finn', 'Gina', 'Hugo'];
const VALUES = ['pear', 'fig', 'kiwi', 'melon', 'grape', 'apple', 'mango', 'papaya'];

/** Numbers the words once they run out, so that none repeats. */
function uniqueWord(words: readonly string[], at: number): string {
  const round = Math.floor(at / words.length);
  return `${elementAt(words, at % words.length)}${round === 0 ? '' : round + 1}`;
}

export const memberName = (id: NodeId | bigint): string => `S${id}`;
export const clientName = (at: number): string => uniqueWord(CLIENTS, at);
export const exampleValue = (at: number): string => uniqueWord(VALUES, at);
