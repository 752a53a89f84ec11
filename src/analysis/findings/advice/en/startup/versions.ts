import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { RECOVERED } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_OWN_VERSION: Step = {
  text: 'Check the version of the binary or image that is started.',
  command: 'etcd --version',
};

const CHECK_OTHER_VERSIONS: Step = {
  text: 'Check the versions of the other members.',
  command: 'etcdctl --endpoints={otherEndpoints} endpoint status -w table',
};

const UPGRADE_IN_STEPS: Step = {
  text: 'Upgrade one minor release at a time, and finish each step on all members.',
};

export const versions: RuleAdvice = {
  'version-downgrade': {
    title: titles('{member} runs a release that is too old for its data.'),
    what: [
      'It runs etcd {version}.',
      'The data is at version {clusterVersion}.',
      'Once all members have run a newer minor release, you cannot go back by replacing ' +
        'the binary.',
      ...RECOVERED,
    ],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [
      { text: 'Start the member with the release that the cluster last ran. Its data is intact.' },
      {
        text:
          'To downgrade, follow the downgrade guide for that release while the cluster is ' +
          'healthy.',
      },
    ],
  },
  'version-cannot-join': {
    title: titles('{member} runs a release that cannot join this cluster.'),
    what: [
      'It runs etcd {version}.',
      'The cluster is at version {clusterVersion}.',
      'Before it joins, a member must get a compatible cluster version from at least one ' +
        'peer.',
      ...RECOVERED,
    ],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [{ text: 'Join with the same minor release as the other members.' }, UPGRADE_IN_STEPS],
  },
  'version-peer-rejected': {
    title: titles('{member} and one of its peers run incompatible releases.'),
    what: ['Their Raft messages are rejected, because the versions are too far apart.'],
    check: [CHECK_OWN_VERSION, CHECK_OTHER_VERSIONS],
    fix: [{ text: 'Run the same minor release on all members.' }, UPGRADE_IN_STEPS],
  },
  'version-v2-data': {
    title: titles('{member} has v2 data, which its release no longer accepts.'),
    what: [
      'etcd 3.6 refuses to run if a snapshot or the WAL contains data of the v2 API.',
      ...RECOVERED,
    ],
    check: [
      {
        text: 'With etcd stopped, look for v2 data with `etcdutl` from the latest 3.5 release.',
        command: 'etcdutl check v2store --data-dir={dataDir}',
      },
    ],
    fix: [
      { text: 'If the upgrade is not complete, return this member to the latest 3.5 release.' },
      {
        text:
          'Move all clients to the v3 API and delete the v2 keys. Upgrade after each member ' +
          'has taken a new Raft snapshot.',
        warning: 'Deleted v2 keys cannot be recovered. Export the ones that you need first.',
      },
    ],
  },
};
