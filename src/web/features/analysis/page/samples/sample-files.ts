/** The sample files. They are bundled as modules, so they load on demand and work offline. */

type Loaders = Readonly<Record<string, () => Promise<string>>>;

/** Recorded from real etcd members; see the README next to them. */
const LOGS = import.meta.glob<string>('../../../../../../testdata/real-logs/14-slow-disk/*.log', {
  query: '?raw',
  import: 'default',
});
const HISTORY = import.meta.glob<string>('./stale-read.jsonl', {
  query: '?raw',
  import: 'default',
});

const load = (loaders: Loaders): Promise<readonly File[]> =>
  Promise.all(
    Object.entries(loaders).map(
      async ([path, read]) => new File([await read()], path.slice(path.lastIndexOf('/') + 1)),
    ),
  );

export const loadSampleLogs = (): Promise<readonly File[]> => load(LOGS);
export const loadSampleHistory = (): Promise<readonly File[]> => load(HISTORY);
