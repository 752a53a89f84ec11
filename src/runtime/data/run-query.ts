/** Answers data view queries from this tab's run. */

import { readCluster } from '#runtime/data/read-cluster.ts';
import { readChanges, readRange } from '#runtime/data/read-keys.ts';
import { readLeases } from '#runtime/data/read-leases.ts';
import { readTraffic } from '#runtime/data/read-traffic.ts';
import { readAuth, readV2 } from '#runtime/data/read-users.ts';
import { readWatchers } from '#runtime/data/read-watchers.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { DataResponse, DataQuery } from '#protocol/data/data.ts';

export async function runDataQuery(run: ReadableRun, query: DataQuery): Promise<DataResponse> {
  switch (query.type) {
    case 'range':
      return readRange(run, query);
    case 'changes':
      return readChanges(run, query);
    case 'watchers':
      return readWatchers(run);
    case 'leases':
      return readLeases(run, query);
    case 'auth':
      return readAuth(run, query);
    case 'v2':
      return readV2(run, query);
    case 'cluster':
      return readCluster(run, query);
    case 'traffic':
      return readTraffic(run);
  }
}
