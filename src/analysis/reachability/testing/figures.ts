/**
 * Sketches with known answers, written as rows of terms: figures 7 and 8 of the Raft paper (Ongaro
 * and Ousterhout 2014), and questions from the user study in Diego Ongaro's dissertation
 * *Consensus: Bridging Theory and Practice* (2014, appendix A, CC BY 3.0).
 */

interface Figure {
  readonly name: string;
  readonly text: string;
  /** `possible`, or the rule that forbids it. */
  readonly verdict: string;
}

const figure = (name: string, verdict: string, ...lines: readonly string[]): Figure => ({
  name,
  verdict,
  text: lines.join('\n'),
});

const LEADER_OF_8 = 'leader leader 8: 1 1 1 4 4 5 5 6 6 6';
const FIGURE_7 = [
  'a: 1 1 1 4 4 5 5 6 6',
  'b: 1 1 1 4',
  'c: 1 1 1 4 4 5 5 6 6 6 6',
  'd: 1 1 1 4 4 5 5 6 6 6 7 7',
  'e: 1 1 1 4 4 4 4',
  'f: 1 1 1 2 2 2 3 3 3 3 3',
];
const LEADER_OF_7 = 'leader leader 7: 1 1 3 3 3 5';
const QUESTION_2 = ['b: 1 1 1 3', 'c: 1 1 2 2 2', 'd: 1', 'e: 1 1 2 2 2 2'];

export const FIGURES: readonly Figure[] = [
  figure('figure 7', 'possible', LEADER_OF_8, ...FIGURE_7),
  ...FIGURE_7.map((line) => figure(`figure 7 (${line[0]})`, 'possible', LEADER_OF_8, line)),
  figure('figure 8 (a)', 'possible', 'S1 leader 2: 1 2', 'S2: 1 2', 'S3: 1', 'S4: 1', 'S5: 1'),
  figure('figure 8 (b)', 'possible', 'S1: 1 2', 'S2: 1 2', 'S3: 1', 'S4: 1', 'S5 leader 3: 1 3'),
  figure(
    'figure 8 (c)',
    'possible',
    'S1 leader 4: 1 2 4',
    'S2: 1 2',
    'S3: 1 2',
    'S4: 1',
    'S5: 1 3',
  ),
  figure(
    'figure 8 (c), entry 2 committed',
    'committed-stays',
    'S1 leader 4: 1 2* 4',
    'S2: 1 2',
    'S3: 1 2',
    'S4: 1',
    'S5: 1 3',
  ),
  figure(
    'figure 8 (d)',
    'possible',
    'S1: 1 3',
    'S2: 1 3',
    'S3: 1 3',
    'S4: 1 3',
    'S5 leader 5: 1 3',
  ),
  figure(
    'figure 8 (e)',
    'possible',
    'S1 leader 4: 1 2 4*',
    'S2: 1 2 4',
    'S3: 1 2 4',
    'S4: 1',
    'S5: 1 3',
  ),
  figure(
    'figure 8 (e), and S5 is elected',
    'committed-stays',
    'S1: 1 2 4*',
    'S2: 1 2 4',
    'S3: 1 2 4',
    'S4: 1',
    'S5 leader 5: 1 3',
  ),
  figure('question 1a', 'terms-never-fall', 'log: 1 1 3 2 2'),
  figure('question 1c', 'possible', 'log: 1 1 3 3 5'),
  figure('a log with a hole', 'no-holes', 'log: 1 1 _ 3'),
  figure(
    'question 2, the first two committed',
    'possible',
    'a leader 4: 1 1* 2 2 2 2 4',
    ...QUESTION_2,
  ),
  figure(
    'question 2, the first three committed',
    'committed-stays',
    'a leader 4: 1 1 2* 2 2 2 4',
    ...QUESTION_2,
  ),
  figure('question 3a', 'one-past', LEADER_OF_7, 'follower: 1 1 2 2 3'),
  figure('question 3c', 'possible', LEADER_OF_7, 'follower: 1 1 6 6 6 6 6'),
  figure('question 3e', 'possible', LEADER_OF_7, 'follower: 1 1 1 1 1 1'),
  figure('two leaders of two terms', 'possible', 'a leader 2: 1 2', 'b leader 3: 1 3', 'c: 1'),
  figure('two leaders of one term', 'one-leader', 'a leader 2: 1 2', 'b leader 2: 1', 'c: 1'),
  figure('a leader with an entry of a later term', 'own-term', 'a leader 2: 1 3', 'b: 1', 'c: 1'),
  figure(
    'a follower ahead of its leader',
    'leader-has-its-term',
    'a leader 2: 1 2',
    'b: 1 2 2',
    'c: 1',
  ),
  figure('three first entries of three terms', 'majority-elects', 'a: 1', 'b: 2', 'c: 3'),
  figure(
    'members in terms of their own',
    'possible',
    'a leader 2: 1 2',
    'b term 5: 1',
    'c term 0:',
  ),
  figure(
    'a leader whose followers are dead',
    'possible',
    'a leader 2: 1 2',
    'b dead: 1',
    'c term 2 dead: 1 2',
  ),
  figure(
    'a whole cluster that is dead',
    'possible',
    'a term 3 dead: 1 2',
    'b dead: 1',
    'c dead term 7: ?',
  ),
  figure('a dead leader', 'leader-runs', 'a leader 2 dead: 1 2', 'b: 1 2', 'c: 1'),
  figure('a leader in another term', 'own-term', 'a leader 2 term 3: 1 2', 'b: 1 2', 'c: 1'),
  figure('a member with an entry of a later term', 'own-term', 'a: 1 2', 'b term 1: 1 2', 'c: 1'),
  figure(
    'an election without a majority in its term',
    'majority-elects',
    'a: 1 2',
    'b term 1: 1',
    'c dead term 1: 1',
  ),
  figure(
    'a committed entry that the others never heard of',
    'majority-elects',
    'a leader 2: 1 2*',
    'b term 1: 1',
    'c term 1: 1',
  ),
];
