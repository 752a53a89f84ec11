/** The values in the commands of procedures. A wrong one can destroy data. */

/**
 * The targets that the input can prove. Only `prove-targets.ts` supplies them, and a rule's own
 * values never reach a procedure.
 */
export const PROVABLE_TARGETS = [
  'memberName',
  'memberId',
  'peerUrls',
  'memberDataDir',
  'memberWalDir',
  'service',
  'healthyEndpoint',
  'allEndpoints',
  'initialCluster',
  'unit',
] as const;

export type ProvenTargets = {
  readonly [Name in (typeof PROVABLE_TARGETS)[number]]?: string | undefined;
};

/** The others are always placeholders, because they change or are the operator's decision. */
export type Target =
  | keyof ProvenTargets
  | 'revision'
  | 'compactRevision'
  | 'newMemberId'
  | 'newPeerUrl'
  | 'newToken'
  | 'snapFile'
  | 'oldKey'
  | 'lastKey'
  | 'savedSnapshot'
  | 'memberEndpoint'
  | 'otherEndpoint'
  | 'leaderEndpoint'
  | 'followerEndpoint'
  | 'followerId'
  | 'snapshotFile'
  | 'databaseCopy'
  | 'logFile'
  | 'nodeName'
  | 'nodeToRepair'
  | 'healthyNode'
  | 'controlPlaneAddresses'
  | 'backupDir';
