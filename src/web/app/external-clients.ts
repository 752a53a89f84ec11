/**
 * A page that `etcd-playground` serves has the secret of its client ports in the address: programs on this machine talk
 * to the page's cluster through the server then. Without it nothing is asked of anybody.
 */

import type { ExternalControls } from '#protocol/controller.ts';

/** As `src/node/server/page/page-connection.ts` says it. */
const REPLACED = 4001;
const AGAIN_MILLIS = 2000;

/** @returns whether a server is connected just now */
export function carryClients(
  controller: ExternalControls,
  secret: string,
  clientPort: number | undefined,
): () => boolean {
  const address = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/clients?secret=${encodeURIComponent(secret)}`;
  let isOpen = false;
  const dial = (): void => {
    const socket = new WebSocket(address);
    socket.onopen = () => {
      isOpen = true;
      void controller.serveExternal((text) => {
        if (socket.readyState === WebSocket.OPEN) socket.send(text);
      }, clientPort);
    };
    socket.onmessage = ({ data }) => {
      if (typeof data === 'string') void controller.receiveExternal(data);
    };
    socket.onclose = ({ code }) => {
      if (isOpen) void controller.endExternal();
      isOpen = false;
      if (code !== REPLACED) setTimeout(dial, AGAIN_MILLIS);
    };
  };
  dial();
  return () => isOpen;
}
