/** Log fields for the backend's path and size. */

import { humanBytes } from '#base/text/human-bytes.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';

export const backendPath = ({ dataDir }: Pick<MemberConfig, 'dataDir'>): string =>
  `${dataDir}/member/snap/db`;

/** Returns the size fields, both in bytes and in human-readable form. */
export const sizeFields = ({
  bytes,
  bytesInUse,
}: {
  readonly bytes: number;
  readonly bytesInUse: number;
}) => ({
  'current-db-size-bytes': bytes,
  'current-db-size': humanBytes(bytes),
  'current-db-size-in-use-bytes': bytesInUse,
  'current-db-size-in-use': humanBytes(bytesInUse),
});
