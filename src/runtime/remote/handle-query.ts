/** Dispatches queries from the remote cluster page. */

import type { CopyQuery, EtcdctlQuery, RemoteStatusQuery } from '#protocol/remote.ts';
import { copyKeys } from '#runtime/remote/copy.ts';
import { readData, type RemoteDataQuery } from '#runtime/remote/read-data.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';

export type RemotePageQuery = RemoteStatusQuery | CopyQuery | EtcdctlQuery | RemoteDataQuery;

export function handleRemoteQuery(
  reader: RemoteClusterReader,
  query: RemotePageQuery,
): Promise<unknown> {
  switch (query.type) {
    case 'look':
      return reader.look();
    case 'copy':
      return copyKeys(reader, query);
    case 'line':
      return runLine(reader, query);
    default:
      return readData(reader, query);
  }
}
