/** Reads what each member did from its own Raft lines, without any of the analysis's code. */

import { assertDefined } from '#base/assert.ts';
import { timeOfLine, type LinkCuts, type Period } from '#node/cli/diagnose/testing/link-cuts.ts';

/** A period in which a member knew no leader. */
export interface Leaderless extends Period {
  /** The start time of each election that it did not win. */
  readonly failures: readonly number[];
  readonly hasWon: boolean;
}

export interface MemberFacts {
  readonly name: string;
  /** Excludes the time before its first leader. */
  readonly leaderless: readonly Leaderless[];
  readonly leaderships: readonly (Period & { readonly term: number })[];
  /** The lines in which a peer logged one of its vote requests. */
  readonly requests: readonly { readonly peer: string; readonly at: number }[];
}

interface Line {
  readonly at: number;
  readonly text: string;
}

const LEADER_LOST = /is starting a new election|raft\.node: \w+ lost leader/;
const LEADER_FOUND = /raft\.node: (\w+) (?:elected leader|changed leader from \w+ to) (\w+)/;
const VOTE_REQUEST = /Msg(?:Pre)?Vote (?:message with \w+ term )?(?:from|for) (\w+)/;

function leaderlessIn(lines: readonly Line[]): Leaderless[] {
  const all: Leaderless[] = [];
  let open: Line[] = [];
  const close = (to: number, hasWon: boolean): void => {
    const elections = open.filter(({ text }) => text.includes('new election')).map(({ at }) => at);
    const failures = hasWon ? elections.slice(0, -1) : elections;
    if (open[0] !== undefined) all.push({ from: open[0].at, to, failures, hasWon });
    open = [];
  };
  for (const line of lines.slice(lines.findIndex(({ text }) => LEADER_FOUND.test(text)))) {
    const found = LEADER_FOUND.exec(line.text);
    if (found !== null) close(line.at, found[1] === found[2]);
    else if (LEADER_LOST.test(line.text)) open.push(line);
  }
  close(Infinity, false);
  return all;
}

const leadershipsIn = (lines: readonly Line[]): MemberFacts['leaderships'] =>
  lines.flatMap(({ at, text }, index) => {
    const term = /became leader at term (\d+)/.exec(text)?.[1];
    if (term === undefined) return [];
    const end = lines.slice(index).find((line) => line.text.includes('became follower'));
    return { term: Number(term), from: at, to: end?.at ?? Infinity };
  });

export function memberFacts({ logs }: LinkCuts): MemberFacts[] {
  const members = Object.entries(logs).map(([file, log]) => ({
    name: file.replace('.log', ''),
    id: assertDefined(/"local-member-id":"(\w+)"/.exec(log)?.[1], `the member ID in ${file}`),
    lines: log.split('\n').map((text) => ({ at: timeOfLine(text), text })),
  }));
  return members.map(({ name, id, lines }) => ({
    name,
    leaderless: leaderlessIn(lines),
    leaderships: leadershipsIn(lines),
    requests: members
      .filter((peer) => peer.name !== name)
      .flatMap((peer) =>
        peer.lines
          .filter(({ text }) => VOTE_REQUEST.exec(text)?.[1] === id)
          .map(({ at }) => ({ peer: peer.name, at })),
      ),
  }));
}
