/** Draws a remote cluster's members on a ring, with their roles and terms. */

import type { JSX } from 'react';
import type { RemoteClusterView } from '#protocol/remote.ts';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { memberDisplayName, remoteMemberView, stateOf } from '#web/features/remote/remote-frame.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';

const HEIGHT = 340;
/** Largest cluster that fits the narrow drawing. */
const FEW = 5;

export function RemoteRing({
  cluster,
  messages,
}: {
  readonly cluster: RemoteClusterView;
  readonly messages: RemoteMessages;
}): JSX.Element {
  const page = useMessages();
  const members = cluster.members.map((member) => remoteMemberView(cluster, member));
  const statuses = Object.fromEntries(
    cluster.members.map((member) => [
      memberDisplayName(cluster, member),
      messages.states[stateOf(member)],
    ]),
  );
  // Keep the SVG narrow, because phones scale it down along with its text.
  const width = members.length > FEW ? 600 : 440;
  const scene = clusterViewScene(
    { members, statuses, clients: [], links: [], partition: [] },
    { width, height: HEIGHT, messages: page, details: ['roles', 'terms'] },
  );
  return (
    <ClusterDrawing scene={scene} className="real-ring" role="img" aria-label={messages.ring} />
  );
}
