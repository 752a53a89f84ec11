import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import { BOOTSTRAP_RULES } from '#analysis/diagnose/rules/startup/bootstrap.ts';
import { asFallback, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';
import { FLAG_RULES } from '#analysis/diagnose/rules/startup/flags.ts';
import { HOST_RULES } from '#analysis/diagnose/rules/startup/host.ts';
import { REMOVED_MEMBER_RULES } from '#analysis/diagnose/rules/startup/removed-member.ts';
import { VERSION_RULES } from '#analysis/diagnose/rules/startup/versions.ts';
import { STORAGE_RULES } from '#analysis/diagnose/rules/storage.ts';

const SPECIFIC = [
  ...REMOVED_MEMBER_RULES,
  ...VERSION_RULES,
  ...HOST_RULES,
  ...FLAG_RULES,
  ...BOOTSTRAP_RULES,
];

const OTHER_SETTING = failure({
  id: 'start-invalid-setting',
  cause: 'bad-config',
  messages: [
    // etcdmain/etcd.go, for every error of Config.Validate
    { pattern: /^(?:failed to verify|error verifying) flags/ },
    // Settings that are checked later
    { pattern: /auth: invalid auth (?:options|signature method)|unexpected TLS cipher suite/ },
    { pattern: /^panic: (?:unrecognized level:|unknown level) "/ },
    { pattern: /unexpected error setting up [\w-]+(?: flag)?: / },
  ],
  rivals: { why: 'same-member', causes: ['tls'] },
});

const OTHER_ERROR = failure({
  id: 'start-failed',
  cause: 'bad-config',
  isCertain: false,
  messages: [
    // etcdmain/etcd.go says "discovery failed" for every error, even if discovery is not in use.
    { pattern: /^(?:discovery failed|failed to start etcd): (?!etcdserver: |context )/ },
    // With capnslog, it logs the bare error. Other packages also fail long after the start.
    {
      pattern: /^(?!etcdserver: |context |accept tcp |listener failed)./,
      when: ({ level, logger = '' }) =>
        level === 'fatal' && ['etcdmain', 'embed', 'pkg/flags'].includes(logger),
    },
  ],
  rivals: {
    why: 'same-member',
    causes: ['tls', 'cluster-id-mismatch', 'learner-stuck', 'file-limit', 'out-of-memory'],
  },
});

export const STARTUP_RULES: readonly Rule[] = [
  ...SPECIFIC,
  asFallback(OTHER_SETTING, [...SPECIFIC, ...STORAGE_RULES]),
  asFallback(OTHER_ERROR, [...SPECIFIC, ...STORAGE_RULES, OTHER_SETTING]),
];
