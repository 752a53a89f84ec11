/** `npm run check-content`: checks that the lessons and lectures play, as deployment requires. */

import { contentProblems, readPlayFiles } from './docs/content-problems.ts';
import { readLectures } from './docs/course-catalog.ts';

const problems = contentProblems(readPlayFiles(), readLectures());
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;
else console.log('All lessons and lectures play.');
