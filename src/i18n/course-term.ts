/** A term of the course's glossary. Unlike those in glossary.ts, these load with the course. */
export interface CourseTerm {
  readonly name: string;
  readonly means: string;
  /** Other forms in which lessons write the term. English plurals with "s" need no entry. */
  readonly aliases: readonly string[];
}

export const term = (name: string, means: string, ...aliases: readonly string[]): CourseTerm => ({
  name,
  means,
  aliases,
});
