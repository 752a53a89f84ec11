/**
 * TLS on a member's real client port. It ends in this process: the simulated member sees plaintext
 * calls that carry the client's name, just as it does after a simulated handshake.
 */

import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

import { CERTIFICATE_MARK, certificateToken } from '#etcd/server/contract/step.ts';
import type { ExternalInput } from '#sim/external-clients/input.ts';
import type { Backend } from '#node/server/connection.ts';
import { readCertificate, type Certificate } from '#node/server/tls/certificate.ts';
import type { ServerTls } from '#node/server/tls/load.ts';
import { verifyClient } from '#node/server/tls/verify.ts';

/** In etcd's order of preference. */
const PROTOCOLS = ['h2', 'http/1.1'];

/** As in etcd, a token takes precedence over the certificate. */
function withName(input: ExternalInput, name: string): ExternalInput {
  if (input.do === 'http')
    return { ...input, headers: [...input.headers, [CERTIFICATE_MARK, name]] };
  return input.do === 'call' && input.token === undefined
    ? { ...input, token: certificateToken(name) }
    : input;
}

/** The name becomes part of the recorded input, so a replay needs no certificates. */
const withClientName = (backend: Backend, name: string): Backend => ({
  ...backend,
  connect: (about, listener) => {
    const connection = backend.connect(about, listener);
    return {
      send: (input) => connection.send(withName(input, name)),
      close: () => connection.close(),
      isSilent: () => connection.isSilent(),
    };
  },
});

/** Returns the certificates that the client sent, starting with its own. */
function sentCertificates(socket: TLSSocket): readonly Certificate[] {
  const sent: Certificate[] = [];
  for (let next = socket.getPeerX509Certificate(); next; next = next.issuerCertificate)
    sent.push(readCertificate(next));
  return sent;
}

/** Returns why a client's certificate is rejected, or undefined if it is accepted. */
function certificateRejection(
  socket: TLSSocket,
  { anchors, revoked }: ServerTls,
): string | undefined {
  const sent = sentCertificates(socket);
  const [client, ...intermediates] = sent;
  if (client === undefined) return 'the client sent no certificate';
  // etcd looks up only the certificates that were sent.
  const serial = sent
    .map(({ x509 }) => x509.serialNumber.replace('-', ''))
    .find((hex) => revoked.has(BigInt(`0x${hex}`)));
  const error =
    verifyClient(client, intermediates, anchors, Date.now()) ??
    (serial && `certificate serial ${serial} revoked`);
  const { subject, issuer } = client.x509;
  // Node has no text for an empty name.
  const quote = (name = ''): string => JSON.stringify(name.replaceAll('\n', ', '));
  return error && `${error} (subject ${quote(subject)}, issuer ${quote(issuer)})`;
}

/** Receives each accepted connection, and the backend for its calls. */
type Serve = (socket: Socket, backend: Backend) => void;

/** Mutable; performs the handshakes of one port. */
export class TlsAcceptor {
  readonly #tls: ServerTls;
  readonly #backend: Backend;
  readonly #serve: Serve;
  /** Connections that arrived while the member was frozen. */
  readonly #waiting = new Set<Socket>();
  #isFrozen = false;

  constructor(tls: ServerTls, backend: Backend, serve: Serve) {
    this.#tls = tls;
    this.#backend = backend;
    this.#serve = serve;
  }

  accept(socket: Socket): void {
    if (this.#isFrozen) {
      this.#waiting.add(socket);
      socket.once('close', () => this.#waiting.delete(socket));
    } else this.#handshake(socket);
  }

  /** The kernel still accepts connections for a frozen process, but no handshake follows. */
  update(isFrozen: boolean): void {
    this.#isFrozen = isFrozen;
    if (isFrozen) return;
    for (const socket of this.#waiting) this.accept(socket);
    this.#waiting.clear();
  }

  /** `tls.Server` would apply OpenSSL's verdict. A bare socket only insists on a certificate. */
  #handshake(plain: Socket): void {
    const tls = this.#tls;
    const requestCert = tls.anchors.length > 0;
    const socket = new TLSSocket(plain, {
      isServer: true,
      secureContext: tls.context,
      requestCert,
      rejectUnauthorized: requestCert,
      ALPNProtocols: PROTOCOLS,
    });
    const reject = (reason: string): void => {
      this.#backend.warn?.(`rejected a TLS connection: ${reason}`);
      socket.destroy();
    };
    // A client may also just leave, as a port probe does.
    const leave = (): void => void socket.destroy();
    socket.on('end', leave);
    socket.on('error', (error: Error) => {
      if ('reason' in error && typeof error.reason === 'string') reject(error.reason);
      else socket.destroy();
    });
    socket.once('secure', () => {
      socket.off('end', leave);
      let rejection: string | undefined;
      try {
        rejection = requestCert ? certificateRejection(socket, tls) : undefined;
      } catch (error) {
        rejection = `malformed certificate: ${String(error)}`;
      }
      if (rejection !== undefined) return reject(rejection);
      // Go uses the last of several Common Names.
      const name = tls.clientCertAuth
        ? [socket.getPeerCertificate().subject?.CN].flat().at(-1)
        : '';
      this.#serve(socket, name ? withClientName(this.#backend, name) : this.#backend);
    });
  }
}
