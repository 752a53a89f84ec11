/** Returns a lesson's number in the course, or its name if it has none. */
export const lessonNumber = (name: string): string => `${Number.parseInt(name, 10) || name}`;
