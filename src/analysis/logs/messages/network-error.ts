/** Interprets the errors of Go's network code in the messages about connections. */

export interface NetworkError {
  readonly pattern: RegExp;
  /** Why the peer cannot be reached. A connection that merely ended does not show that. */
  readonly symptom?: 'dns' | 'no-route' | 'dial-timeout' | 'refused' | 'silent';
  /**
   * How a connection was lost: closed by a process that stopped (`goodbye`), ended abruptly
   * (`broken`) or left without an answer (`silent`).
   */
  readonly loss?: 'goodbye' | 'broken' | 'silent';
  /** Whether the other end closed or reset the connection. */
  readonly isClosed?: boolean;
  /** Whether a request got a connection but no response, as happens with a frozen process. */
  readonly isUnanswered?: boolean;
}

/** The first match applies. */
const NETWORK_ERRORS: readonly NetworkError[] = [
  { pattern: /lookup \S+.{0,200}timeout/, symptom: 'dns', loss: 'silent' },
  {
    pattern:
      /lookup \S+.{0,200}(?:no such host|server misbehaving|refused|[Tt]emporary failure|[Tt]ry again|not known)/,
    symptom: 'dns',
  },
  {
    pattern: /no route to host|network is unreachable|host is down|unreachable (?:host|network)/,
    symptom: 'no-route',
    loss: 'silent',
  },
  { pattern: /dial tcp.{0,300}(?:timeout|timed out)/, symptom: 'dial-timeout', loss: 'silent' },
  { pattern: /connection refused|actively refused/, symptom: 'refused' },
  { pattern: /dial tcp.{0,300}(?:Timeout|deadline exceeded)/, symptom: 'silent', loss: 'silent' },
  {
    pattern: /awaiting (?:response )?headers|context deadline exceeded/,
    symptom: 'silent',
    loss: 'silent',
    isUnanswered: true,
  },
  { pattern: /timeout|timed out|deadline exceeded/i, symptom: 'silent', loss: 'silent' },
  { pattern: /unexpected EOF|connection reset|broken pipe/, loss: 'broken', isClosed: true },
  // A proxy in front of a member accepts and closes connections, however the member exited.
  { pattern: /failed to dial.{0,1000}\(EOF/, isClosed: true },
  { pattern: /EOF/, loss: 'goodbye', isClosed: true },
  { pattern: /failed to find local node/, loss: 'goodbye' },
];

/** Caches the last result, because a broken link logs the same error over and over. */
let last: { text: string; error: NetworkError | undefined } = { text: '', error: undefined };

export function findNetworkError(text: string): NetworkError | undefined {
  if (text !== last.text)
    last = { text, error: NETWORK_ERRORS.find(({ pattern }) => pattern.test(text)) };
  return last.error;
}

/** Errors that show a response from an HTTP proxy or a web server. */
export const PROXY_RESPONSE =
  /invalid character '<' looking for beginning|proxyconnect tcp|failed to do connect handshake|unexpected content-type \W{1,3}text\/html|(?:status code[\w :]{0,30}|server error \[|Tunnel connection failed: )(?:407\b|50[24]\b|Bad Gateway|Gateway Timeout)|Cannot connect to proxy/;
