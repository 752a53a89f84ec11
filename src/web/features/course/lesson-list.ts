import { exampleSectionOf } from '#protocol/examples.ts';
import type { Route } from '#web/store/navigation/route.ts';

/** Returns the page that lists a lesson: its section of the examples, or else the course. */
export function listRouteOf(name: string): Route {
  const section = exampleSectionOf(name)?.id;
  return section === undefined ? { page: 'course' } : { page: 'examples', section };
}

/** Returns the teachers' page, with a lecture in its planner. */
export const plannerRoute = (lecture: string): Route => ({
  page: 'course',
  path: 'teachers',
  lecture,
});
