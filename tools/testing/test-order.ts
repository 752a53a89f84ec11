import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { SLOW_TESTS } from './slow-tests.ts';

function rank({ moduleId }: TestSpecification): number {
  const index = SLOW_TESTS.findIndex((path) => moduleId.endsWith(path));
  return index === -1 ? SLOW_TESTS.length : index;
}

/**
 * Starts the slowest test files first, so that none of them runs alone at the end. The files of a
 * project stay together, because switching projects restarts a worker and discards its optimized
 * code.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted(
      (a, b) => a.project.name.localeCompare(b.project.name) || rank(a) - rank(b),
    );
  }
}
