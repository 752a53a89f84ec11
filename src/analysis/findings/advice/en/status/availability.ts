import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { CHECK_STATUS, LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';
import { CHECK_PEER_PORT } from '#analysis/findings/advice/en/status/steps.ts';

export const availability: RuleAdvice = {
  'status-member-isolated': {
    title: ['{member} is cut off from the leader.', 'One member is cut off from the leader.'],
    what: [
      'It responds to clients but has no leader, while other members have one.',
      'Writes and linearizable reads fail on this member.',
    ],
    doubt:
      "An election in progress or rejected peer certificates look the same. This member's " +
      'log would settle it.',
    check: [CHECK_PEER_PORT, LIST_MEMBERS],
    fix: [
      {
        text:
          'Open the peer port, usually 2380, in both directions. The member then catches up ' +
          'automatically.',
      },
    ],
  },
  'status-no-response': {
    title: ['{member} does not respond to etcdctl.', 'A member does not respond to etcdctl.'],
    what: [
      'The request to {endpoint} failed or timed out.',
      'The cluster keeps working as long as a majority of its voting members is connected.',
    ],
    doubt:
      'The member may be stopped, unreachable or without a leader, or etcdctl may lack its ' +
      "TLS flags. The member's own log would settle it.",
    check: [
      {
        text: 'On its machine, check that etcd is running and listens on that address.',
        command: 'ss -ltnp | grep etcd',
      },
      {
        text: 'Test the address from the machine that ran etcdctl.',
        command: 'curl {endpoint}/version',
      },
    ],
    fix: [
      {
        text: 'If etcd is stopped, start it with its existing data directory.',
      },
      {
        text: 'If it is running, correct the firewall or `--listen-client-urls`.',
      },
    ],
  },
  'status-unstarted-members': {
    title: ['The cluster has no quorum until its new members start.'],
    what: [
      'Of {voters} voting members, {down} never started.',
      'A member counts toward the quorum as soon as `member add` succeeds.',
    ],
    check: [
      {
        text: 'Check that the listed peer URL is the one that the new member advertises.',
      },
    ],
    fix: [
      {
        text:
          'Start the new member with that peer URL and `--initial-cluster-state=existing`. ' +
          'Next time, add it with `--learner`.',
      },
    ],
  },
  'status-no-leader': {
    title: ['The cluster has no leader.'],
    what: [
      '{leaderless|member reports|members report} having no leader.',
      '{down|member does|members do} not respond.',
      'No health check succeeds without a majority of the voting members, and neither does ' +
        'any write.',
    ],
    doubt:
      'Members that are not shown may still have a quorum, or etcdctl may be unable to ' +
      "connect. The members' logs would settle it.",
    check: [CHECK_STATUS],
    fix: [
      {
        text:
          'Start the stopped members with their existing data, and open the peer ports between ' +
          'them. A majority elects a leader automatically.',
      },
    ],
  },
};
