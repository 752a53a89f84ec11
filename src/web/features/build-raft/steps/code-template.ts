/** Derives each step's code from one template, whose first lines describe its directives. */

import { assertDefined } from '#base/assert.ts';
import { STAGES, type Stage } from '#web/features/build-raft/saved/saved-work.ts';

/** The skeleton or the reference solution of a stage. */
interface Version {
  readonly stage: Stage;
  readonly isSolved: boolean;
}

/** The manual disk builds on step 4, and no step builds on it. */
const buildsOn = (stage: Stage, other: Stage): boolean =>
  other !== 'disk' && (stage === 'disk' ? other <= 4 : other < stage);

const solves = ({ stage, isSolved }: Version, other: Stage): boolean =>
  stage === other ? isSolved : buildsOn(stage, other);

const DIRECTIVES: Readonly<Record<string, (version: Version, other: Stage) => boolean>> = {
  given: ({ stage }, other) => stage === other || buildsOn(stage, other),
  todo: ({ stage, isSolved }, other) => stage === other && !isSolved,
  solution: solves,
  until: (version, other) => !solves(version, other),
};

/** Replaces each comment that has a translation into the language. */
function translate(template: string, language: string): readonly string[] {
  const tag = `//#${language}`;
  const lines: string[] = [];
  let commentStart: number | undefined;
  let indent = '';
  for (const line of template.split(/\r?\n/)) {
    if (line === tag || line.startsWith(`${tag} `)) {
      lines.splice(commentStart ?? lines.length, Infinity, `${indent}//${line.slice(tag.length)}`);
      commentStart = undefined;
      continue;
    }
    if (/^ *\/\/(?!#)/.test(line)) {
      commentStart ??= lines.length;
      indent = line.slice(0, line.indexOf('/'));
    } else if (!/^\/\/#[a-z]{2}\b/.test(line)) commentStart = undefined;
    lines.push(line);
  }
  return lines;
}

function render(template: readonly string[], version: Version): string {
  const openBlocks: boolean[] = [];
  const lines: string[] = [];
  for (const line of template) {
    const [, name, stage] = /^\/\/#(\w+) (\d|disk)$/.exec(line) ?? [];
    if (name !== undefined) {
      const isShown = assertDefined(DIRECTIVES[name], `the directive ${name}`);
      const named = STAGES.find((each) => String(each) === stage);
      openBlocks.push(isShown(version, assertDefined(named, `the stage ${stage}`)));
    } else if (line === '//#end') openBlocks.pop();
    else if (!line.startsWith('//#') && openBlocks.every(Boolean)) lines.push(line);
  }
  return lines.join('\n');
}

/** Returns a function's signature and TODO comments, with an ellipsis in place of its code. */
function outline(declaration: string): string {
  const bodyStart = declaration.indexOf(') {\n') + ') {\n'.length;
  const body = declaration.slice(bodyStart).split('\n').slice(0, -1);
  const lines: string[] = [];
  let isTodo = false;
  for (const line of body.map((each) => each.trim())) {
    isTodo = line.startsWith('// TODO') || (isTodo && line.startsWith('//'));
    if (isTodo) lines.push(`  ${line}`);
    else if (lines.at(-1) !== '  // …') lines.push('  // …');
  }
  return `${declaration.slice(0, bodyStart)}${lines.join('\n')}\n}`;
}

function outlineTodos(code: string): string {
  return code
    .split(/^(?=export function |function )/m)
    .slice(1)
    .map((text) => text.slice(0, text.indexOf('\n}') + '\n}'.length))
    .filter((declaration) => declaration.includes('// TODO'))
    .map(outline)
    .join('\n\n');
}

export interface StepCode {
  /** Returns the solution to the earlier steps, with comments that mark the work of this one. */
  readonly skeletonFor: (stage: Stage) => string;
  /** Returns the solution up to and including a stage. */
  readonly referenceFor: (stage: Stage) => string;
  /** Returns the code that a stage adds or changes, for students who keep their own code. */
  readonly stubsFor: (stage: Stage) => string;
}

/** @param language the tag of the comments' language. Untranslated comments stay in English. */
export function codeFromTemplate(template: string, language = 'en'): StepCode {
  const lines = translate(template, language);
  // The page reads an unedited skeleton on every render.
  const skeletons: Partial<Record<Stage, string>> = {};
  const skeletonFor = (stage: Stage): string =>
    (skeletons[stage] ??= render(lines, { stage, isSolved: false }));
  return {
    skeletonFor,
    referenceFor: (stage) => render(lines, { stage, isSolved: true }),
    stubsFor: (stage) => {
      const given = new RegExp(`^//#given ${stage}\n+((?:import|export const) .*)`, 'gm');
      const declarations = [...lines.join('\n').matchAll(given)].map(([, line]) => line);
      return [...declarations, outlineTodos(skeletonFor(stage))].join('\n\n');
    },
  };
}
