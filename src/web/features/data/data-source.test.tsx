/**
 * The data source may be a cluster reachable only through etcd's API, so the views must hide the
 * actions that it does not support.
 */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { SimController } from '#protocol/controller.ts';
import { DATA_VIEWS, viewsOf } from '#protocol/data/data-view.ts';
import type { ClusterQueryResult, ClusterRow, DataFlags } from '#protocol/data/data.ts';
import { createPlayground } from '#web/store/playground.ts';
import { DataViews } from '#web/features/data/DataViews.tsx';
import { AddMemberWizard } from '#web/features/data/views/MembersView.tsx';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';

const EVERYTHING: DataFlags = { faults: true, internals: true, writes: true, shell: true };
const REAL_CLUSTER: DataFlags = { faults: false, internals: false, writes: true, shell: false };

function render(flags: DataFlags, element: React.JSX.Element): string {
  const playground = createPlayground({
    controller: {} as SimController, // static rendering never calls it
    storage: undefined,
    languages: ['en'],
    prefersDark: false,
    judgeHistory: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    readSnapshot: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    checkSketch: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    findDecision: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    diagnoseFiles: () => ({ answer: new Promise(() => undefined), end: () => undefined }),
    lessons: { text: async () => undefined },
    wall: () => 0,
    copy: async () => true,
    addressWith: (fragment) => fragment,
    openTab: () => undefined,
  });
  const source = { flags, ask: async () => Promise.reject(new Error('nobody answers')) };
  const context = {
    playground: { ...playground, source },
    ticker: {
      subscribe: () => () => undefined,
      now: () => 0,
      still: () => true,
      beforePaint: () => () => undefined,
      isBusy: () => false,
      stagger: (update: () => void) => update(),
    },
  };
  return renderToStaticMarkup(<PlaygroundContext value={context}>{element}</PlaygroundContext>);
}

const row = (changed: Partial<ClusterRow>): ClusterRow => ({
  name: 'etcd-4',
  id: '1',
  peerUrls: ['http://127.0.0.1:2680'],
  clientUrls: [],
  isLearner: true,
  isMember: true,
  status: undefined,
  match: 3,
  alarms: [],
  ...changed,
});
const cluster = (changed: Partial<ClusterRow>): ClusterQueryResult => ({
  type: 'cluster',
  at: 0,
  member: 'etcd-1',
  error: undefined,
  version: '3.5.0',
  rows: [row(changed)],
  orphanedAlarms: [],
  voters: 3,
  quorum: 2,
  leader: 'etcd-1',
  lastIndex: 9,
});

describe('data views', () => {
  it('shows all views of a simulated cluster except its members, which have a dialog', () => {
    expect(viewsOf(EVERYTHING)).toEqual(DATA_VIEWS.filter((view) => view !== 'members'));
    const html = render(EVERYTHING, <DataViews />);
    for (const name of ['Keys', 'Watchers', 'Load']) expect(html).toContain(`>${name}</button>`);
  });

  it('hides views that need internals or a shell when the source lacks them', () => {
    const html = render(REAL_CLUSTER, <DataViews />);
    expect(html).toContain('>Keys</button>');
    expect(html).toContain('>Leases</button>');
    expect(html).toContain('>Watchers</button>');
    for (const name of ['Load', 'Transaction']) expect(html).not.toContain(`>${name}</button>`);
  });

  it('offers key edits only if the source allows writes', () => {
    expect(render(REAL_CLUSTER, <DataViews />)).toContain('>New key</button>');
    expect(render({ ...REAL_CLUSTER, writes: false }, <DataViews />)).not.toContain('New key');
  });

  it('offers to start a member only if the source supports it', () => {
    const unstarted = cluster({ name: '' });
    expect(render(EVERYTHING, <AddMemberWizard cluster={unstarted} />)).toMatch(
      /<button[^>]*>Start/,
    );
    expect(render(REAL_CLUSTER, <AddMemberWizard cluster={unstarted} />)).not.toContain('<button');
  });

  it('shows learner progress only with access to internals, but always offers promotion', () => {
    expect(render(EVERYTHING, <AddMemberWizard cluster={cluster({})} />)).toContain('<progress');
    const html = render(REAL_CLUSTER, <AddMemberWizard cluster={cluster({})} />);
    expect(html).not.toContain('<progress');
    expect(html).toMatch(/<button[^>]*>Promote/);
  });
});
