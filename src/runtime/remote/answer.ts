/** Dispatches queries from the remote cluster page. */

import type { CopyQuery, LineQuery, LookQuery } from '#protocol/remote.ts';
import { copyKeys } from '#runtime/remote/copy.ts';
import { readData, type RealQuery } from '#runtime/remote/read-data.ts';
import type { RealClusterReader } from '#runtime/remote/real-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';

export type Question = LookQuery | CopyQuery | LineQuery | RealQuery;

export function answerAbout(reader: RealClusterReader, query: Question): Promise<unknown> {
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
