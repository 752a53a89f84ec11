/**
 * The steps for platforms that manage etcd. No test runs these platforms, so check each command and
 * link against the platform's documentation when you change it.
 */

import { COMPARISON_STEPS } from '#analysis/findings/procedures/comparison-steps.ts';
import { STAMP, type StepDefinition } from '#analysis/findings/procedures/step-definition.ts';
import type { Setup } from '#analysis/findings/setup.ts';

const rancherPage =
  (k3s: string, rke2: string) =>
  ({ platform }: Setup): string =>
    platform === 'k3s' ? `https://docs.k3s.io/${k3s}` : `https://docs.rke2.io/${rke2}`;
const rancherRestore = rancherPage('cli/etcd-snapshot', 'datastore/backup_restore');

const TALOS_ROOT = 'https://docs.siderolabs.com/talos/v1.13';
const TALOS_DOCS = `${TALOS_ROOT}/build-and-extend-talos/cluster-operations-and-maintenance`;
const TALOS_STATUS = 'talosctl -n {controlPlaneAddresses} etcd status';
const TALOS_MEMBERS = 'talosctl -n {healthyNode} etcd members';

const OPENSHIFT_DOCS = 'https://docs.redhat.com/en/documentation';
const OPENSHIFT_ETCD = `${OPENSHIFT_DOCS}/openshift_container_platform/4.20/html/etcd`;
const OPENSHIFT_MEMBERS =
  'oc get etcd cluster -o ' +
  `jsonpath='{.status.conditions[?(@.type=="EtcdMembersAvailable")].message}'`;

export const MANAGED_STEPS = {
  confirmWorkloads: { effect: 'confirms', command: 'kubectl get namespaces' },
  confirmWorkloadsLost: { effect: 'confirms', command: 'kubectl get namespaces' },
  gatherCopies: { effect: 'checks', reveals: ['memberDataDir'] },
  takeSavedSnapshot: { effect: 'checks', reveals: ['snapshotFile'] },
  chooseNode: { effect: 'checks', reveals: ['databaseCopy'] },
  chooseBackup: { effect: 'checks', reveals: ['snapshotFile'] },
  makeScratchThere: COMPARISON_STEPS.makeScratch,

  // k3s and RKE2
  saveOnRancher: { effect: 'saves', command: ({ platform }) => `${platform} etcd-snapshot save` },
  stopOnK3s: { effect: 'changes', command: 'systemctl stop k3s' },
  stopOnRke2: { effect: 'changes', command: 'systemctl stop rke2-server' },
  copyOnRancher: {
    effect: 'saves',
    command: ({ platform }) =>
      `cp -a /var/lib/rancher/${platform}/server /root/server-backup-${STAMP}`,
  },
  deleteNode: {
    effect: 'destroys',
    command: 'kubectl delete node {nodeName}',
    reveals: ['nodeName'],
  },
  resetOnRancher: {
    effect: 'destroys',
    link: rancherPage('installation/uninstall', 'install/uninstall'),
  },
  joinOnRancher: { effect: 'changes', link: rancherPage('datastore/ha-embedded', 'install/ha') },
  unsetServer: { effect: 'changes' },
  setServer: { effect: 'changes' },
  rebuildOnRancher: { effect: 'destroys', link: rancherRestore },
  restoreOnRancher: { effect: 'destroys', link: rancherRestore },

  // Talos
  confirmOnTalos: {
    effect: 'confirms',
    command: TALOS_STATUS,
    reveals: ['controlPlaneAddresses', 'healthyNode', 'nodeToRepair'],
  },
  confirmFullOnTalos: {
    effect: 'confirms',
    command: TALOS_STATUS,
    reveals: ['controlPlaneAddresses', 'healthyNode'],
  },
  findOnTalos: {
    effect: 'checks',
    command: TALOS_MEMBERS,
    reveals: ['memberId', 'healthyNode', 'nodeToRepair'],
  },
  saveOnTalos: {
    effect: 'saves',
    command: `talosctl -n {healthyNode} etcd snapshot etcd-backup-${STAMP}.db`,
  },
  copyOnTalos: {
    effect: 'saves',
    // The copies of all nodes end up on one machine.
    command: `talosctl -n {nodeToRepair} copy /var/lib/etcd etcd-backup-{nodeToRepair}-${STAMP}`,
    reveals: ['nodeToRepair'],
  },
  removeOnTalos: {
    effect: 'destroys',
    command: 'talosctl -n {healthyNode} etcd remove-member {memberId}',
  },
  resetOnTalos: {
    effect: 'destroys',
    link: `${TALOS_DOCS}/disaster-recovery#prepare-control-plane-nodes`,
  },
  rebuildOnTalos: { effect: 'destroys', link: `${TALOS_DOCS}/disaster-recovery` },
  restoreOnTalos: { effect: 'destroys', link: `${TALOS_DOCS}/disaster-recovery` },
  reclaimOnTalos: { effect: 'changes', link: `${TALOS_DOCS}/etcd-maintenance` },
  checkTalos: {
    effect: 'proves',
    command: `${TALOS_STATUS} && ${TALOS_MEMBERS}`,
    reveals: ['controlPlaneAddresses', 'healthyNode'],
  },

  // OpenShift
  confirmOnOpenShift: { effect: 'confirms', command: OPENSHIFT_MEMBERS },
  saveOnOpenShift: {
    effect: 'saves',
    command: '/usr/local/bin/cluster-backup.sh {backupDir}',
    reveals: ['backupDir'],
  },
  copyOnOpenShift: { effect: 'saves', command: `cp -a /var/lib/etcd etcd-backup-${STAMP}` },
  replaceOnOpenShift: {
    effect: 'destroys',
    link: `${OPENSHIFT_ETCD}/replacing-an-unhealthy-etcd-member`,
  },
  rebuildOnOpenShift: {
    effect: 'destroys',
    link: `${OPENSHIFT_ETCD}/backing-up-and-restoring-etcd-data`,
  },
  restoreOnOpenShift: {
    effect: 'destroys',
    link: `${OPENSHIFT_ETCD}/backing-up-and-restoring-etcd-data`,
  },
  reclaimOnOpenShift: {
    effect: 'changes',
    link: `${OPENSHIFT_DOCS}/red_hat_openshift/4.21/configure-etcd_defrag`,
  },
  checkOpenShift: { effect: 'proves', command: OPENSHIFT_MEMBERS },

  // Any other controller
  confirmWithController: {
    effect: 'confirms',
    command: 'etcdctl --endpoints={allEndpoints} endpoint status -w table',
    reveals: ['healthyEndpoint'],
  },
  saveVolumes: { effect: 'saves' },
  followController: {
    effect: 'destroys',
    link: 'https://github.com/bitnami/charts/tree/main/bitnami/etcd',
  },
} as const satisfies Record<string, StepDefinition>;
