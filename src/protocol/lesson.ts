/**
 * A lesson as the page knows it: what stands in the panel at this moment, and what can be chosen. Plain data; what is
 * true was found by playing.
 */

/** A text in the languages in which somebody wrote it, by tag (`en`, `zh-CN`); the first is that of the file. */
export type LessonText = Readonly<Record<string, string>>;

/**
 * What a lesson can have asked about when it was decided: who leads at the end of a beat, or the first guarantee that
 * fell.
 */
export const DECIDED_QUESTIONS = ['leader', 'violated'] as const;
export type DecidedQuestion = (typeof DECIDED_QUESTIONS)[number];

/** Panels beside the stage that a beat needs. */
export const LESSON_PANELS = ['log', 'details', 'terminal'] as const;
export type LessonPanel = (typeof LESSON_PANELS)[number];

/**
 * Where a learner stands in a beat. `playing`: time runs to its end. `asking`: time waits for an answer. `doing`: time
 * runs until the goal is reached. `standing`: all of it was seen, and Next goes on.
 */
export type LessonPhase = 'playing' | 'asking' | 'doing' | 'standing';

/** An answer that can be chosen; once the run has shown it, whether it is true. */
export interface AnswerView {
  readonly text: LessonText;
  readonly isTrue: boolean | undefined;
}

/** What a client asked in a beat, and what it was answered, as its terminal would show both. */
export interface HeardAnswer {
  readonly client: string;
  readonly line: string;
  readonly answer: string;
  readonly isError: boolean;
}

/** Lessons of the course are named by their place in it; scenarios, their short siblings, are not. */
export const isOfCourse = (name: string): boolean => /^\d/.test(name);

/** A question of a quiz, for its last page. */
export interface QuizQuestion {
  /** Index of its beat. */
  readonly beat: number;
  readonly text: LessonText;
  /** Lessons of the course that explain it, by name. */
  readonly again: readonly string[];
}

export interface LessonView {
  /** Its name in the course; empty for a file that somebody brought. */
  readonly name: string;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  /** Index of the beat, and how many there are. */
  readonly beat: number;
  readonly beats: number;
  readonly type: 'see' | 'predict' | 'do' | 'understand';
  readonly phase: LessonPhase;
  readonly text: LessonText;
  readonly answers: readonly AnswerView[];
  /** What is to be clicked on, instead of an answer. */
  readonly click: 'member' | 'entry' | undefined;
  /** The number of an answer, from 1, or the name of what was clicked. */
  readonly chosen: string | undefined;
  /** What was true, named like {@link chosen}; undefined until it was seen. */
  readonly right: string | undefined;
  /** What those thought who chose what they did; undefined if they were right. */
  readonly idea: LessonText | undefined;
  readonly because: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** The instant to look at again, virtual µs. */
  readonly moment: number | undefined;
  readonly hint: LessonText | undefined;
  readonly panels: readonly LessonPanel[];
  /** A state of a cluster, as text, of which to ask whether it can happen; left out if there is none. */
  readonly draw?: string;
  /** An outcome of which to ask when it was decided; left out if there is none. */
  readonly decided?: DecidedQuestion;
  /** The learner's cluster did not fit what comes next: the lesson goes on in its own. */
  readonly isAnew: boolean;
  /** What clients were answered in it; the last ones. */
  readonly heard: readonly HeardAnswer[];
  /** Of a task that must keep them: confirmed keys that are gone or old, though its goal is reached otherwise. */
  readonly lost: readonly string[];
  /** Of such a task once it is solved: the learner's commands, and the fewest that are known to do it. */
  readonly ways: { readonly own: readonly string[]; readonly known: readonly string[] } | undefined;
  /** Once all of a quiz was seen: what it asked. */
  readonly asked: readonly QuizQuestion[];
}

/** A lesson in the list of the course. */
export interface LessonSummary {
  readonly name: string;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly beats: number;
  readonly isQuiz: boolean;
}

/** A beat on paper. */
export interface SheetStep {
  readonly type: LessonView['type'];
  readonly text: LessonText;
  readonly because: LessonText | undefined;
  readonly answers: readonly {
    readonly text: LessonText;
    readonly idea: LessonText | undefined;
    readonly isTrue: boolean;
  }[];
  /** What is to be clicked on. */
  readonly clicked: string | undefined;
  /** Lines that reach the goal of a task. */
  readonly way: readonly string[];
  /** With time to read and to talk. */
  readonly seconds: number;
}

/** A lesson on paper, for who teaches it. */
export interface LessonSheet {
  readonly name: string;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly belief: LessonText | undefined;
  readonly source: LessonText | undefined;
  readonly beats: readonly SheetStep[];
}

/** `line` counts from 1. */
export type OpenLessonAnswer =
  | { readonly type: 'ok' }
  | { readonly type: 'error'; readonly line: number; readonly message: string };
