/** Parses lesson text without running it. */

import { utf8 } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { BROKEN_RULES } from '#base/broken-rule.ts';
import {
  mistakeAt,
  type AnswerCondition,
  type LessonStep,
  type Lesson,
  type LessonAnswer,
  type LessonClick,
  type LessonError,
  type TaskStep,
  type TextStep,
  type TaskAction,
} from '#runtime/lessons/lesson.ts';
import {
  parseLessonLines,
  STEP_KEYWORDS,
  type LessonKeyword,
  type LessonDirective,
} from '#runtime/lessons/lesson-lines.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import {
  DECISION_POINT_QUESTIONS,
  LESSON_PANELS,
  type DecisionPointQuestion,
  type LessonPanel,
} from '#protocol/lesson.ts';
import { LessonSyntaxError, listOf, readCondition } from '#runtime/lessons/directives.ts';
import { GUIDE_KEYWORDS, readGuide } from '#runtime/lessons/guided/read-guide.ts';
import { readCommandTest, readTextTest } from '#runtime/lessons/guided/text-goal.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { LABEL_KEYWORDS, readLabels } from '#runtime/lessons/read-labels.ts';
import { readPicture } from '#runtime/lessons/read-picture.ts';

export type LessonResult = { readonly type: 'ok'; readonly lesson: Lesson } | LessonError;

const HEAD: readonly LessonKeyword[] = [
  'lesson',
  'chapter',
  'belief',
  'language',
  'source',
  'glossary',
  'picture',
];
const OF_EACH_STEP: readonly LessonKeyword[] = [
  'because',
  'source',
  'moment',
  'pace',
  'show',
  'draw',
  'decided',
  'check',
  ...LABEL_KEYWORDS,
  ...GUIDE_KEYWORDS,
];
/** Keywords that judge or explain the learner's moves, which only a task with actions has. */
const OF_MOVES: readonly LessonKeyword[] = [
  'goal-command',
  'goal-earlier',
  'never',
  'otherwise',
  'within',
];
/** Additional keywords allowed in each step type. */
const OF_STEP: Readonly<Record<(typeof STEP_KEYWORDS)[number], readonly LessonKeyword[]>> = {
  see: [],
  understand: [],
  predict: ['answer', 'click', 'if', 'ever', 'never', 'idea', 'rule', 'again'],
  do: ['goal', 'hint', 'keep', 'take', 'goal-output', 'action', 'run', 'idea', 'if', ...OF_MOVES],
};
/** Keywords that may be repeated. */
const REPEATED: readonly LessonKeyword[] = [
  ...LABEL_KEYWORDS,
  'answer',
  'if',
  'ever',
  'never',
  'idea',
  'check',
  'note',
  'snippet',
  'action',
  'run',
  'goal-command',
];
const STEPS_MAX = 50;
/** An attempt is abandoned after about 30 s. */
const WITHIN_SECONDS_MAX = 20;
/** Answers are selected with the keys 1 to 9. */
const ANSWERS_MAX = 9;

const isStep = (word: LessonKeyword): word is (typeof STEP_KEYWORDS)[number] =>
  STEP_KEYWORDS.some((step) => step === word);

/**
 * Parses a lesson, or returns the first error and its line.
 * @param translations the contents of its translation files
 */
export function readLesson(text: string, translations: readonly string[] = []): LessonResult {
  const lines = parseLessonLines(text, translations);
  if (lines.type === 'error') return lines;
  const { said, script, languages, separators, textLines } = lines;
  try {
    const firstStep = said.findIndex(({ word }) => isStep(word));
    const [title, ...head] = said.slice(0, firstStep === -1 ? undefined : firstStep);
    if (title?.word !== 'lesson') return mistakeAt(1, { type: 'missing-title' });
    checkDirectives([title, ...head], HEAD, 'before the first step');
    if (firstStep === -1)
      throw new LessonSyntaxError(title.line, `a lesson needs a step: ${STEP_KEYWORDS.join(', ')}`);
    const steps: LessonStep[] = [];
    for (let at = firstStep; at < said.length;) {
      const next = said.findIndex(({ word }, i) => i > at && isStep(word));
      const end = next === -1 ? said.length : next;
      steps.push(readStep(said.slice(at, end), steps.at(-1)));
      at = end;
    }
    if (steps.length > STEPS_MAX)
      throw new LessonSyntaxError(
        steps[STEPS_MAX]?.line ?? 1,
        `a lesson has at most ${STEPS_MAX} steps`,
      );
    const idle = separators.find(
      (line) => line < (steps[0]?.line ?? 0) || line > (steps.at(-1)?.line ?? 0),
    );
    if (idle !== undefined) throw new LessonSyntaxError(idle, '--- must be between two steps');
    const of = (word: LessonKeyword) => head.find((each) => each.word === word)?.text;
    const lesson = {
      title: title.text,
      chapter: of('chapter'),
      belief: of('belief'),
      source: of('source'),
      picture: readHeaderPicture(head, steps),
      marksOnlyBold: readGlossary(head.find(({ word }) => word === 'glossary')),
      languages,
      steps,
      separators,
      textLines,
      script,
    };
    return { type: 'ok', lesson };
  } catch (error) {
    if (error instanceof LessonSyntaxError)
      return { type: 'error', line: error.line, message: error.message };
    throw error;
  }
}

function readHeaderPicture(
  head: readonly LessonDirective[],
  steps: readonly LessonStep[],
): Lesson['picture'] {
  const directive = head.find(({ word }) => word === 'picture');
  const [label] = steps.flatMap(({ labels }) => labels);
  if (directive === undefined && label !== undefined)
    throw new LessonSyntaxError(label.when.line, 'label: needs a picture: in the header');
  if (directive === undefined) return undefined;
  if (steps[0]?.guide !== undefined)
    throw new LessonSyntaxError(directive.line, 'picture: cannot be in both the header and a step');
  const picture = readPicture(directive);
  if (!picture.hasCluster)
    throw new LessonSyntaxError(directive.line, 'picture: can hide the cluster only in a step');
  return picture;
}

/** Rejects misplaced and duplicate directives. */
function checkDirectives(
  said: readonly LessonDirective[],
  allowed: readonly LessonKeyword[],
  where: string,
): void {
  for (const [i, { word, line }] of said.entries()) {
    if (!allowed.includes(word))
      throw new LessonSyntaxError(line, `${word}: is not allowed ${where}`);
    const isSecond = said.slice(0, i).some((each) => each.word === word);
    if (isSecond && !REPEATED.includes(word))
      throw new LessonSyntaxError(line, `${word}: appears twice`);
  }
}

/**
 * Orders answers by a hash of their text. The order says nothing about which one is correct, and
 * is the same on a projector, on the students' phones and in the printed plan.
 */
function shuffleAnswers(
  question: string,
  answers: readonly LessonAnswer[],
): readonly LessonAnswer[] {
  const rank = ({ text }: LessonAnswer): number =>
    crc32c(utf8(`${Object.values(text)[0] ?? ''}${question}`));
  return answers.toSorted((a, b) => rank(a) - rank(b));
}

function readStep(
  [first, ...rest]: readonly LessonDirective[],
  previous: LessonStep | undefined,
): LessonStep {
  if (first === undefined || !isStep(first.word))
    throw new TypeError('a step must start with a keyword');
  const { word: type, line, text } = first;
  checkDirectives(rest, [...OF_EACH_STEP, ...OF_STEP[type]], `in the step ${type}:`);
  const find = (word: LessonKeyword): LessonDirective | undefined =>
    rest.find((each) => each.word === word);
  const [moment, pace, show, draw] = [find('moment'), find('pace'), find('show'), find('draw')];
  const decided = find('decided');
  const base: Omit<TextStep, 'type'> = {
    line,
    text,
    because: find('because')?.text,
    source: find('source')?.text,
    moment: moment === undefined ? undefined : readCondition(moment),
    pace: pace === undefined ? undefined : readSpeed(pace),
    show: show === undefined ? undefined : readPanels(show),
    draw: draw === undefined ? undefined : readSketchDirective(draw),
    decided: decided === undefined ? undefined : readDecided(decided),
    checks: rest.filter(({ word }) => word === 'check').map(readCondition),
    labels: readLabels(rest),
    guide: readGuide(first, rest, previous),
  };
  switch (type) {
    case 'see':
    case 'understand':
      return { type, ...base };
    case 'do':
      return readTask(base, rest);
    case 'predict': {
      const { answers, click } = readAnswers(line, rest);
      return {
        type,
        ...base,
        answers: base.guide === undefined ? answers : shuffleAnswers(first.value, answers),
        click,
        rule: readRule(find('rule')),
        again: readNames(find('again')),
      };
    }
  }
}

const OF_ACTION: ReadonlySet<LessonKeyword> = new Set(['run', 'idea', 'if']);
/** Actions are selected with the keys 1 to 9. */
const ACTIONS_MAX = 9;

/** Parses the buttons of a guided task. */
function readActions(directives: readonly LessonDirective[]): readonly TaskAction[] {
  const groups: { readonly action: LessonDirective; readonly own: LessonDirective[] }[] = [];
  for (const each of directives) {
    if (each.word === 'action') groups.push({ action: each, own: [] });
    if (!OF_ACTION.has(each.word)) continue;
    const group = groups.at(-1);
    if (group === undefined)
      throw new LessonSyntaxError(each.line, `${each.word}: must follow an action:`);
    group.own.push(each);
  }
  const extra = groups[ACTIONS_MAX];
  if (extra !== undefined)
    throw new LessonSyntaxError(extra.action.line, `a task has at most ${ACTIONS_MAX} actions`);
  return groups.map(({ action, own }) => {
    const runs = own.filter(({ word }) => word === 'run');
    const lines = runs.map(readRun);
    if (lines.length === 0) throw new LessonSyntaxError(action.line, 'action: needs a run:');
    return {
      line: action.line,
      label: action.text,
      lines,
      lineNumbers: runs.map(({ line }) => line),
      idea: own.find(({ word }) => word === 'idea')?.text,
      claims: own.filter(({ word }) => word === 'if').map(readCondition),
    };
  });
}

function readRun({ value, line }: LessonDirective): string {
  const parsed = parseScenarioLine(value);
  if (parsed.type === 'error') throw new LessonSyntaxError(line, parsed.message);
  return value;
}

function readTask(base: Omit<TextStep, 'type'>, rest: readonly LessonDirective[]): TaskStep {
  const find = (word: LessonKeyword): LessonDirective | undefined =>
    rest.find((each) => each.word === word);
  const [goal, output, keep] = [find('goal'), find('goal-output'), find('keep')];
  const [actions, takes] = [readActions(rest), readMember(find('take'))];
  const commands = rest.filter(({ word }) => word === 'goal-command');
  const earlier = find('goal-earlier');
  if (earlier !== undefined && commands.length < 2)
    throw new LessonSyntaxError(earlier.line, 'goal-earlier: needs two goal-command: lines');
  const hasTextGoal = output !== undefined || commands.length > 0;
  const stray = rest.find(({ word }) => OF_MOVES.includes(word));
  if (stray !== undefined && actions.length === 0)
    throw new LessonSyntaxError(stray.line, `${stray.word}: needs a task with an action:`);
  const [never, second] = rest.filter(({ word }) => word === 'never');
  if (second !== undefined)
    throw new LessonSyntaxError(second.line, 'never: appears twice: join the conditions with or');
  if (goal === undefined && (!hasTextGoal || takes !== undefined))
    throw new LessonSyntaxError(base.line, 'do: needs a goal:');
  if (keep !== undefined && keep.value !== 'data')
    throw new LessonSyntaxError(keep.line, 'keep: must be data');
  if (base.guide !== undefined && keep !== undefined)
    throw new LessonSyntaxError(keep.line, 'keep: is not allowed in a guided lesson');
  if (base.guide !== undefined && (actions.length === 0) === (takes === undefined))
    throw new LessonSyntaxError(base.line, 'a guided task needs either action: or take:');
  return {
    type: 'do',
    ...base,
    goal: goal && readCondition(goal),
    textGoal: hasTextGoal
      ? {
          commands: commands.map(({ value }) => readCommandTest(value)),
          output: output && readTextTest(output.value),
          earlier: earlier && readCommandTest(earlier.value),
        }
      : undefined,
    never: never && readCondition(never),
    withinMicros: readWithin(find('within')),
    otherwise: find('otherwise')?.text,
    actions,
    hint: find('hint')?.text,
    keepsData: keep !== undefined,
    takes,
  };
}

function readGlossary(said: LessonDirective | undefined): boolean {
  if (said !== undefined && said.value !== 'bold')
    throw new LessonSyntaxError(said.line, 'glossary: must be bold');
  return said !== undefined;
}

function readMember(take: LessonDirective | undefined): string | undefined {
  if (take !== undefined && !/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(take.value))
    throw new LessonSyntaxError(take.line, 'take: must be a member, such as etcd-3');
  return take?.value;
}

function readWithin(within: LessonDirective | undefined): number | undefined {
  if (within === undefined) return undefined;
  const read = parseDuration(within.value);
  const micros = read.type === 'ok' ? read.nanos / 1000 : 0;
  if (micros > 0 && micros <= WITHIN_SECONDS_MAX * 1e6) return micros;
  throw new LessonSyntaxError(
    within.line,
    `within: must be a duration of at most ${WITHIN_SECONDS_MAX}s`,
  );
}

function readSpeed({ value, line }: LessonDirective): number {
  const [, over = '', under = '1'] = /^(\d{1,4}(?:\.\d{1,4})?)(?:\/(\d{1,4}))?$/.exec(value) ?? [];
  const pace = Number(over) / Number(under);
  if (over === '' || !Number.isFinite(pace) || pace < 0.0001 || pace > 100)
    throw new LessonSyntaxError(line, 'the speed must be a number or a fraction, such as 1/50');
  return pace;
}

/** Parses a one-line state sketch, with members separated by semicolons. */
function readSketchDirective({ value, line }: LessonDirective): string {
  const text = listOf(value, ';').join('\n');
  const read = parseSketch(text);
  if (read.type === 'error') throw new LessonSyntaxError(line, `draw: ${read.message}`);
  return text;
}

function readDecided({ value, line }: LessonDirective): DecisionPointQuestion {
  const question = DECISION_POINT_QUESTIONS.find((each) => each === value);
  if (question === undefined)
    throw new LessonSyntaxError(
      line,
      `decided: must be one of ${DECISION_POINT_QUESTIONS.join(', ')}`,
    );
  return question;
}

function readPanels({ value, line }: LessonDirective): readonly LessonPanel[] {
  if (value === 'stage') return [];
  return listOf(value, ',').map((name) => {
    const panel = LESSON_PANELS.find((each) => each === name);
    if (panel === undefined)
      throw new LessonSyntaxError(
        line,
        `show: must be stage, or any of ${LESSON_PANELS.join(', ')}`,
      );
    return panel;
  });
}

function readRule(said: LessonDirective | undefined): (typeof BROKEN_RULES)[number] | undefined {
  const rule = BROKEN_RULES.find((each) => each === said?.value);
  if (said !== undefined && rule === undefined)
    throw new LessonSyntaxError(said.line, `rule: must be one of ${BROKEN_RULES.join(', ')}`);
  return rule;
}

/** Parses a list of lesson names. The caller checks that they exist in the course. */
function readNames(said: LessonDirective | undefined): readonly string[] {
  const names = said === undefined ? [] : listOf(said.value, ',');
  const wrong = names.find((name) => !/^[\w-]+$/.test(name));
  if (said !== undefined && wrong !== undefined)
    throw new LessonSyntaxError(said.line, 'again: must list lessons, such as split-votes');
  return names;
}

/** Parses the `answer:` and `click:` directives, each with the directives that follow it. */
function readAnswers(
  line: number,
  said: readonly LessonDirective[],
): { readonly answers: readonly LessonAnswer[]; readonly click: LessonClick | undefined } {
  const answers: LessonAnswer[] = [];
  let click: LessonClick | undefined;
  const owned = new Set<LessonDirective>();
  for (const [i, first] of said.entries()) {
    if (first.word !== 'answer' && first.word !== 'click') continue;
    const next = said.findIndex(
      ({ word }, at) => at > i && (word === 'answer' || word === 'click'),
    );
    const own = said.slice(i + 1, next === -1 ? undefined : next);
    for (const each of own) owned.add(each);
    const conditions = own.flatMap((each) => conditionOf(each, first));
    if (conditions.length === 0)
      throw new LessonSyntaxError(
        first.line,
        `${first.word}: needs a condition below it: if:, ever: or never:`,
      );
    const idea = own.find(({ word }) => word === 'idea')?.text;
    if (first.word === 'answer')
      answers.push({ line: first.line, text: first.text, conditions, idea });
    else if (first.value === 'member' || first.value === 'entry')
      click = { line: first.line, on: first.value, conditions, idea };
    else throw new LessonSyntaxError(first.line, 'click: must be member or entry');
  }
  const stray = said.find(
    (each) => ['if', 'ever', 'never', 'idea'].includes(each.word) && !owned.has(each),
  );
  if (stray !== undefined)
    throw new LessonSyntaxError(stray.line, `${stray.word}: must follow an answer:`);
  if (click !== undefined && answers.length > 0)
    throw new LessonSyntaxError(click.line, 'a question cannot have both click: and answer:');
  if (click === undefined && answers.length < 2)
    throw new LessonSyntaxError(line, 'predict: needs at least two answers, or a click:');
  if (answers.length > ANSWERS_MAX)
    throw new LessonSyntaxError(line, `a question has at most ${ANSWERS_MAX} answers`);
  return { answers, click };
}

function conditionOf(
  { word, value, line }: LessonDirective,
  of: LessonDirective,
): readonly AnswerCondition[] {
  if (word !== 'if' && word !== 'ever' && word !== 'never') return [];
  if (of.word === 'click' && !IT.test(value))
    throw new LessonSyntaxError(line, 'the condition of a click: must use it, as in leader = it');
  const parsed = parsePredicate(substituteClicked(value, '1'), { events: EVENT_KINDS });
  if (parsed.type === 'error') throw new LessonSyntaxError(line, parsed.message);
  return [{ when: word, line, text: value }];
}

const IT = /(?<=^|[\s(=])it(?=$|[\s)])/;

/** Replaces `it` in a click condition with the clicked item. */
export const substituteClicked = (condition: string, it: string): string =>
  condition.replaceAll(new RegExp(IT, 'g'), it);
