/**
 * Connects external clients to the page's cluster through the `etcd-playground` server, using the
 * secret in the page URL. Without a secret, no connection is attempted.
 */

import type { ExternalControls } from '#protocol/controller.ts';

/** Must match the close code in `src/node/server/page/page-connection.ts`. */
const REPLACED = 4001;
const RECONNECT_MILLIS = 2000;

/** @returns A function that reports whether the server is currently connected. */
export function connectExternalClients(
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
      if (code !== REPLACED) setTimeout(dial, RECONNECT_MILLIS);
    };
  };
  dial();
  return () => isOpen;
}
