/** Shows a new visitor the members that are about to start, while the simulator downloads. */

import { useMemo, type JSX } from 'react';
import { USER } from '#web/features/cluster/ClusterView.tsx';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { drawnClients, USUAL_DETAILS } from '#web/features/cluster/drawing/cluster-data.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { unstartedMember } from '#web/features/cluster/drawing/membership.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import type { Size } from '#web/shared/hooks/use-size.ts';
import { TOUCH } from '#web/shared/styles/breakpoints.ts';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => unstartedMember(name, false));

export function ExpectedCluster({ size }: { readonly size: Size }): JSX.Element {
  const messages = useMessages();
  const touch = useMedia(TOUCH);
  const scene = useMemo(() => {
    const clients = drawnClients({ members: MEMBERS, clients: [USER] }, messages);
    return clusterViewScene(
      { members: MEMBERS, clients, links: [], partition: [] },
      // Leave room for the buttons, so that the members hardly move when they start.
      { ...size, messages, touch, details: [...USUAL_DETAILS, 'buttons'] },
    );
  }, [size, messages, touch]);
  return (
    <ClusterDrawing
      scene={scene}
      width={scene.width}
      height={scene.height}
      style={{ zoom: scene.scale }}
      role="img"
      aria-label={messages.loading}
    />
  );
}
