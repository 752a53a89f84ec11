import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The tests that take minutes; beside them the others fill the second processor. */
const LONG = /\/src\/(?:checker\/chaos\/|cli\/commands\.|cli\/defects\.|host\/past\/checkpoint-spacing\.|host\/why\/claims\.)/;

/**
 * Begins the longest test files of each project first, so that none of them is left alone at the end. A project's files
 * stay together: one of another project ends the worker, with all that it has loaded and optimized.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rank = ({ moduleId }: TestSpecification): number => (LONG.test(moduleId) ? 0 : 1);
    return sorted.toSorted((a, b) => a.project.name.localeCompare(b.project.name) || rank(a) - rank(b));
  }
}
