/** Findings and diagnoses with only the parts that a test cares about. */

import type { Cause } from '#analysis/findings/cause.ts';
import type { Diagnosis, Finding, KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Setup } from '#analysis/findings/setup.ts';

export const BARE_SETUP: Setup = {
  platform: 'unknown',
  version: undefined,
  tls: 'none',
  hasWalDir: false,
  isOnlyMember: false,
  isPair: false,
  hasLostMajority: false,
  history: 'unknown',
};

export const bareFinding = (cause: Cause, parts: Partial<Finding> = {}): Finding => ({
  rule: '',
  cause,
  member: undefined,
  role: 'cause',
  isCertain: true,
  values: {},
  targets: {},
  setup: BARE_SETUP,
  evidence: [],
  ...parts,
});

/** The members are named `m1`, `m2` and so on. */
export const bareDiagnosis = (size: number, parts: Partial<KnownMember> = {}): Diagnosis => ({
  files: [],
  members: Array.from({ length: size }, (_, i) => ({
    name: `m${i + 1}`,
    peerUrls: [],
    clientUrls: [],
    flags: {},
    hasLog: true,
    ...parts,
  })),
  findings: [],
  setup: BARE_SETUP,
  timeline: undefined,
  configuredCluster: undefined,
});
