/** English messages for the space-time diagram's filters, breakpoints and other views. */

export const englishViews = {
  messages: 'Messages shown',
  groups: {
    all: 'all messages',
    append: 'replication',
    vote: 'votes',
    client: 'clients',
    heartbeat: 'heartbeats',
    lost: 'lost messages',
  },
  search: 'Key or text',
  follow: 'Follow',
  panned:
    'Space-time diagram: use the arrow keys to pan, + and − to zoom, and End to follow the present. Double-click to jump to a time',
  several: (count: number): string => `${count} messages`,
  appliedFrom: (first: number, last: number): string => `applied ${first} to ${last}`,
  breakpoints: 'Breakpoints',
  breakpointsExplained:
    'The simulation pauses when a condition becomes true. Conditions use the same syntax as “play until”.',
  condition: 'Condition',
  addBreakpoint: 'Add',
  ideas: 'Examples',
  noBreakpoints: 'No breakpoints yet.',
  hits: (count: number): string =>
    count === 0 ? 'never hit' : count === 1 ? 'hit once' : `hit ${count} times`,
  lastHit: (at: string): string => `last at ${at}`,
  removeBreakpoint: (condition: string): string => `Remove ${condition}`,
  stoppedAt: (condition: string, at: string): string => `Stopped at ${at}: ${condition}`,
};

export type ViewMessages = typeof englishViews;
