/**
 * Channel credentials that keep track of their sockets. Closing a grpc-js channel does not abort a
 * handshake, so with the built-in credentials every poll of a frozen member would leak a socket.
 */

import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import { connect } from 'node:tls';

import { CallCredentials, ChannelCredentials, type experimental } from '@grpc/grpc-js';

import type { Access } from '#node/server/attach/access.ts';

export class ClosableCredentials extends ChannelCredentials {
  readonly #url: URL;
  readonly #access: Access;
  readonly #sockets: Socket[] = [];
  #isClosed = false;

  constructor(url: URL, access: Access) {
    super();
    this.#url = url;
    this.#access = access;
  }

  closeSockets(): void {
    this.#isClosed = true;
    for (const socket of this.#sockets.toReversed()) socket.destroy();
  }

  override _isSecure(): boolean {
    return this.#url.protocol === 'https:';
  }

  override _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  override _createSecureConnector(): experimental.SecureConnector {
    return {
      connect: async (socket) => ({
        socket: await this.#handshake(socket),
        secure: this._isSecure(),
      }),
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }

  async #handshake(plain: Socket): Promise<Socket> {
    if (this.#isClosed) throw new Error('the channel is closed');
    this.#track(plain);
    if (!this._isSecure()) return plain;
    const host = this.#url.hostname.replace(/^\[|\]$/g, '');
    // SNI does not allow IP addresses.
    const secure = connect({
      ...this.#access,
      socket: plain,
      host,
      servername: isIP(host) === 0 ? host : '',
      ALPNProtocols: ['h2'],
    });
    this.#track(secure);
    await once(secure, 'secureConnect');
    return secure;
  }

  #track(socket: Socket): void {
    this.#sockets.push(socket);
    // grpc-js reports errors while it uses the socket. A later one must not crash the process.
    socket.on('error', () => undefined);
  }
}
