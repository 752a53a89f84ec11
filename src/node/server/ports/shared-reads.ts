/**
 * Node allocates 64 KiB for each read from a socket, which costs more than parsing a request. Its
 * `onread` option avoids that, but a server cannot set it for the sockets that it accepts.
 */

import { Socket, type BoundSocket } from 'node:net';

const READ_BUFFER = Buffer.allocUnsafeSlow(64 * 1024);
/** The undocumented property with a socket's native connection. */
const HANDLE = '_handle';

/**
 * Moves a plain TCP connection to a socket that passes its data to `receive` instead of emitting
 * it. Closing either socket closes the other.
 * @returns the new socket, or the same one if this runtime cannot move connections
 */
export function withSharedReads(accepted: Socket, receive: (data: Buffer) => void): Socket {
  const handle: unknown = Reflect.get(accepted, HANDLE);
  const canMove: boolean = handle instanceof Object && 'useUserBuffer' in handle;
  if (!canMove || accepted.readableLength > 0) return accepted;
  const callback = (length: number): boolean => {
    const data = Buffer.allocUnsafe(length);
    data.set(new Uint8Array(READ_BUFFER.buffer, 0, length));
    receive(data);
    return true;
  };
  const socket = new Socket({
    // Node also takes a native connection here, which its types leave out.
    handle: handle as BoundSocket,
    allowHalfOpen: true,
    onread: { buffer: READ_BUFFER, callback },
  });
  Reflect.set(accepted, HANDLE, null);
  // The server counts the connection for as long as the accepted socket is open.
  socket.on('close', () => accepted.destroy()).on('error', () => socket.destroy());
  accepted.on('close', () => socket.destroy());
  return socket;
}
