/** Test store backed by a fake controller that records its calls. */
import type { PageEnvironment } from '#web/store/actions/action-context.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { SimController, Update } from '#protocol/controller.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { createPlayground, type Playground } from '#web/store/playground.ts';

/**
 * Timeout for `vi.waitFor`, in ms. An action may load a module first, which is slow on a busy
 * machine.
 */
export const PATIENCE = 60_000;

export const member = (number: number): MemberView => ({
  ...DEFAULT_MEMBER_VIEW,
  name: `etcd-${number}`,
  id: `${number}`,
  number,
  clientUrl: `http://127.0.0.1:${2279 + 100 * number}`,
  commit: 4,
  applied: 4,
  lastIndex: 4,
  lastTerm: 2,
  log: { compactedTo: 0, bootstrapTo: 4, cells: [] },
});

export const frame = (changed: Partial<Frame> = {}): Frame => ({
  run: {
    engine: 'e',
    profile: '3.5',
    seed: 1,
    nodes: 3,
    generation: 1,
    heartbeatMicros: 100_000,
    electionMicros: 1_000_000,
    storage: 'memory',
  },
  now: 1000,
  rate: 1,
  until: 5000,
  playing: true,
  pace: { type: 'adaptive' },
  members: [member(1), member(2), member(3)],
  clients: [],
  messages: [],
  crowd: [],
  links: [],
  partition: [],
  headline: { type: 'leader', leader: 'etcd-1', term: 2, commit: 4, stale: [] },
  safe: true,
  safety: [],
  head: 1000,
  isRewound: false,
  since: 0,
  ...changed,
});

export const lessonView = (changed: Partial<LessonView> = {}): LessonView => ({
  name: 'final-quiz',
  title: { en: 'Two' },
  chapter: undefined,
  stepIndex: 0,
  stepCount: 2,
  outline: [],
  type: 'predict',
  phase: 'asking',
  text: { en: 'Who?' },
  answers: [],
  click: 'member',
  chosen: undefined,
  right: undefined,
  idea: undefined,
  because: undefined,
  source: undefined,
  moment: undefined,
  hint: undefined,
  panels: ['log'],
  isAnew: false,
  asked: [],
  heard: [],
  lost: [],
  ways: undefined,
  ...changed,
});

export const update = (changed: Partial<Update> = {}): Update => ({
  frame: frame(),
  feed: [],
  timeline: undefined,
  feedReset: false,
  branches: undefined,
  bookmarks: undefined,
  breakpoints: undefined,
  stopped: undefined,
  opened: undefined,
  lesson: undefined,
  takeover: undefined,
  terminal: [],
  notices: [],
  ...changed,
});
export const fact = (seq: number, item: FeedItem['fact']): FeedItem => ({
  seq,
  id: seq,
  cause: 0,
  at: 0,
  member: 'etcd-1',
  term: 2,
  fact: item,
});

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export interface TestPlayground extends Playground {
  readonly sent: string[];
  readonly stored: Map<string, string>;
  readonly controller: Mutable<SimController>;
}

export function testPlayground({
  stored = new Map<string, string>(),
  ...env
}: Partial<PageEnvironment> & { readonly stored?: Map<string, string> } = {}): TestPlayground {
  const sent: string[] = [];
  const note =
    (name: string) =>
    async (...args: readonly unknown[]): Promise<void> => {
      const said = args
        .filter((arg) => typeof arg !== 'function')
        .map((arg) => (typeof arg === 'string' ? arg : JSON.stringify(arg)));
      sent.push([name, ...said].join(' '));
    };
  const answers: Partial<Mutable<SimController>> = {
    complete: async () => ({ from: 0, words: [] }),
    dismissNote: async () => undefined,
    fixSharedRun: async () => undefined,
    listPlans: async () => [],
    setLayout: async () => undefined,
    openCopy: async () => undefined,
    openRun: async () => ({ type: 'ok' }),
  };
  // Record all other calls.
  const controller = new Proxy(answers, {
    get: (known, name): unknown => Reflect.get(known, name) ?? note(String(name)),
  }) as Mutable<SimController>; // the proxy has all of it
  const storage = {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: (name: string, value: string) => void stored.set(name, value),
    removeItem: (name: string) => void stored.delete(name),
  };
  const playground = createPlayground({
    controller,
    storage,
    languages: ['en'],
    prefersDark: false,
    readSnapshot: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    judgeHistory: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    checkSketch: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    findDecision: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    diagnoseFiles: (files) => ({
      answer: Promise.resolve({
        diagnosis: undefined,
        refusals: files.map(() => ({ type: 'empty' })),
      }),
      end: () => undefined,
    }),
    lessons: {
      text: async (name) => (name === 'final-quiz' ? 'lesson: Two' : undefined),
    },
    wall: () => 0,
    copy: async () => true,
    addressWith: (fragment) => `https://example.org/#${fragment}`,
    openTab: () => undefined,
    ...env,
  });
  return { ...playground, sent, stored, controller };
}
