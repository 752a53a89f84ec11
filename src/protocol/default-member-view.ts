/** A member in its initial state, for rendering and tests. */

import type { MemberView } from '#protocol/frame.ts';

export const DEFAULT_MEMBER_VIEW: MemberView = {
  name: '',
  id: '',
  number: 1,
  clientUrl: '',
  peerUrl: '',
  life: 'up',
  crash: undefined,
  incarnation: 1,
  role: 'follower',
  learner: false,
  leadsWithoutQuorum: false,
  term: 2,
  vote: undefined,
  lead: undefined,
  commit: 0,
  applied: 0,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  revision: 1,
  compactRevision: 0,
  timer: undefined,
  votes: [],
  progress: [],
  saving: false,
  log: { compactedTo: 0, bootstrapTo: 0, cells: [] },
};
