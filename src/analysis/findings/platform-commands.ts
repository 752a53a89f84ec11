/** Rewrites commands for platforms that lack the usual programs, or keep them elsewhere. */

import type { Platform } from '#analysis/findings/setup.ts';

const RKE2_BIN = '/var/lib/rancher/rke2/bin';

const onRke2 = (command: string): string =>
  command
    .replaceAll(/\bkubectl /g, `KUBECONFIG=/etc/rancher/rke2/rke2.yaml ${RKE2_BIN}/kubectl `)
    .replaceAll(
      /\bcrictl /g,
      `CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml ${RKE2_BIN}/crictl `,
    );

/** The client port of k3s, RKE2 and Talos 1.14 serves only gRPC. */
const withoutHttp = (command: string, metricsUrl: string): string =>
  command
    .replace('curl {endpoint}/version', 'etcdctl --endpoints={endpoint} endpoint status')
    .replace('{endpoint}/metrics', `${metricsUrl}/metrics`);

/** k3s and RKE2 run etcd and the kubelet under their own unit. */
const onRancher = (command: string, unit: string): string =>
  withoutHttp(command, 'http://127.0.0.1:2381').replace(
    /^(systemctl \w+|journalctl -u) (?:etcd|kubelet)\b/,
    `$1 ${unit}`,
  );

/**
 * `oc` needs a quorum, and crictl does not. The container has the endpoints and certificates in its
 * environment, where flags would conflict.
 */
const onOpenShift = (command: string): string =>
  command.replace(/^etcdctl --endpoints=\S+/, 'crictl exec $(crictl ps -q --name etcdctl) etcdctl');

/** Commands that need a shell on the node, and the talosctl commands that replace them. */
const TALOSCTL: readonly (readonly [RegExp, string])[] = [
  [/^etcdctl \S+ endpoint (?:status -w table|health)$/, 'etcd status'],
  [/^etcdctl \S+ member list.*/, 'etcd members'],
  [/^etcdctl \S+ alarm list$/, 'etcd alarm list'],
  [/^talosctl (logs .*)/, '$1'],
  [/^journalctl (?:-k|_TRANSPORT=kernel).*/, 'dmesg'],
  [/^journalctl -u kubelet.*/, 'logs kubelet'],
  [/^ls -lR (\S+)$/, 'list -l -r $1'],
  [/^(?:df|findmnt) .*/, 'mounts'],
  [/^du -h (\S+)$/, 'usage -H $1'],
  [/^ss -ltnp.*/, 'netstat -l -t -p'],
  [/^free .*/, 'memory'],
  [/^(?:timedatectl status|date -u.*)$/, 'time'],
  [/^ip -brief address$/, 'get addresses'],
];

/** Programs that work from another machine. */
const REMOTE = /^(?:talosctl|kubectl|etcdctl|curl|nc|dig|getent|openssl s_client) /;

function onTalos(command: string): string | undefined {
  const [pattern, replacement] = TALOSCTL.find(([one]) => one.test(command)) ?? [];
  if (pattern === undefined) return REMOTE.test(command) ? command : undefined;
  return command.replace(pattern, `talosctl -n {nodeAddress} ${replacement}`);
}

/** Returns the template of one command for the platform, or undefined if it cannot run there. */
export function onPlatform(command: string, platform: Platform): string | undefined {
  if (platform === 'k3s') return onRancher(command, 'k3s');
  if (platform === 'rke2') return onRke2(onRancher(command, 'rke2-server'));
  if (platform === 'openshift') return onOpenShift(command);
  return platform === 'talos' ? onTalos(withoutHttp(command, '{httpEndpoint}')) : command;
}
