/** The steps to take for learners and member lists. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const MEMBERSHIP_STEPS = {
  'learners-exceed-limit': {
    check: ['listMembers', 'checkOtherVersions'],
    fix: ['upgradeViaPatch', 'matchLimit'],
  },
  'learner-not-promoted': {
    check: ['listMembers', 'readLearnerLog', 'checkStatus'],
    fix: ['openPeerPort', 'promoteLater'],
  },
  'member-unstarted': {
    check: ['checkListedUrl'],
    fix: ['startNewMember'],
    procedures: ['remove-unstarted-member'],
  },
  'member-unstarted-no-quorum': {
    check: ['checkListedUrl'],
    fix: ['startNewMember'],
    procedures: ['rebuild-from-member', 'restore-backup'],
  },
  'forced-new-cluster': {
    check: [],
    fix: [
      'removeFlag',
      'keepAllData',
      { id: 'keepForced', hasWarning: true },
      { id: 'rebuildFromNewest', hasWarning: true },
    ],
    procedures: ['add-member', 'rebuild-from-member', 'restore-backup'],
  },
  'force-flag-left': {
    check: ['showSettings', 'compareHashes'],
    fix: ['removeFlag', 'keepOtherData'],
  },
  'peer-url-not-listed': {
    check: ['listAddresses', 'listSockets'],
    fix: ['restoreUrls', 'moveInTurn', 'rebuildAtNewUrls'],
    procedures: ['rebuild-from-member', 'update-peer-url'],
  },
  'peer-url-changed': {
    check: ['listAddresses', 'listMembers'],
    fix: ['restoreAddress', { id: 'moveServer', hasWarning: true }],
  },
  'membership-not-listed': { check: ['listMembers', 'listSockets'], fix: ['undoChange'] },
  'membership-duplicate-name': { check: ['listMembers', 'showSettings'], fix: ['useOwnName'] },
  'membership-not-applied': {
    check: ['checkOthersHealth', 'compareMemberLists', 'searchMessage'],
    fix: ['restartWithData'],
    procedures: ['replace-member'],
  },
  'membership-wrong-receiver': {
    check: ['compareMemberLists', 'listAddresses'],
    fix: ['restoreAddresses'],
  },
  'membership-unknown-sender': { check: ['compareMemberLists', 'checkStatus'], fix: [] },
  'membership-change-rejected': { check: ['listMembers', 'checkHealth'], fix: ['restoreFirst'] },
} as const satisfies Record<string, RuleSteps>;
