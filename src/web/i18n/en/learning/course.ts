/** English messages for the Course page. The titles are in the lesson files. */

export const englishCourse = {
  title: 'Learn Raft and etcd by breaking them',
  about: 'Five-minute lessons on a running cluster. Predict what will happen, try it, and see why.',
  start: (title: string): string => `Start: ${title}`,
  resume: (title: string): string => `Continue: ${title}`,
  review: (title: string): string => `Review: ${title}`,
  finished: (done: number, all: number): string => `${done} of ${all} done`,
  steps: (steps: number): string => `${steps} steps`,
  atStep: (step: number, steps: number): string => `step ${step} of ${steps}`,
  done: 'done',
  progress:
    'Your progress is stored in this browser. Save it to a file to use it elsewhere. Loading a file merges it with your current progress.',
  saveProgress: 'Save progress',
  loadProgress: 'Load saved progress…',
};
