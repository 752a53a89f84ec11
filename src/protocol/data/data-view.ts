import type { DataFlags } from '#protocol/data/data.ts';

/** Data views in button order. */
export const DATA_VIEWS = [
  'keys',
  'revisions',
  'watchers',
  'leases',
  'txn',
  'members',
  'storage',
  'load',
  'users',
  'v2',
] as const;
export type DataView = (typeof DATA_VIEWS)[number];

/** Capability that each view requires. */
const NEEDS: Readonly<Partial<Record<DataView, keyof DataFlags>>> = {
  txn: 'shell',
  load: 'faults',
  v2: 'shell',
};

/** Returns the views that a data source supports. */
export function viewsOf(flags: DataFlags): readonly DataView[] {
  return DATA_VIEWS.filter((view) => {
    // A simulated cluster's members are managed from the cluster view.
    if (view === 'members') return !flags.faults;
    const need = NEEDS[view];
    return need === undefined || flags[need];
  });
}
