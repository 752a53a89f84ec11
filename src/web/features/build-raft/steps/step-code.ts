/** The page's code for each step. A skeleton contains the solutions to the earlier steps. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { localeOf, supportedLanguages } from '#i18n/registry/language.ts';
import { STAGES, type Stage } from '#web/features/build-raft/saved/saved-work.ts';
import { FINAL_HINTS } from '#web/features/build-raft/steps/final-hints.ts';
import { shownTranslation } from '#web/store/shown-language.ts';
import { codeFromTemplate, type StepCode } from '#web/features/build-raft/steps/code-template.ts';

const FILES = import.meta.glob<string>('../../../../../content/build-raft/raft-template.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const TEMPLATE = elementAt(Object.values(FILES), 0);
const CODE = new Map(
  supportedLanguages().map((id) => [id, codeFromTemplate(TEMPLATE, localeOf(id).tag)]),
);

const shownCode = (): StepCode =>
  assertDefined(CODE.get(shownTranslation.getState().language), 'the code in this language');

/** False in the build for courses, which has only the first skeleton and the stubs. */
export const HAS_SOLUTIONS = Object.keys(FINAL_HINTS).length > 0;

export const skeletonFor = (stage: Stage): string => shownCode().skeletonFor(stage);
export const referenceFor = (stage: Stage): string => shownCode().referenceFor(stage);
export const stubsFor = (stage: Stage): string => shownCode().stubsFor(stage);

/** All code that the page supplies, in every language. */
export const STARTERS: readonly string[] = [...CODE.values()].flatMap((code) =>
  STAGES.flatMap((stage) => [code.skeletonFor(stage), code.referenceFor(stage)]),
);
