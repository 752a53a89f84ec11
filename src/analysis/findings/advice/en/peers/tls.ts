/** Advice for certificates and TLS handshakes. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';

const COUNT = 'The error occurs {count|time|times}.';

const SUSPECTS = 'It concerns {suspects}.';

const REMOTE = 'The other end of the connection is {remote}.';

const RESTART: Step = {
  text:
    'If you changed a flag or the CA file, restart the members one at a time. etcd reads ' +
    'a replaced certificate and key for each new connection.',
};

const VERIFY_CHAIN: Step = {
  text: 'Check the certificate against the CA file that the other side trusts.',
  command: 'openssl verify -CAfile {caFile} {certFile}',
};

const SHOW_EXTENSIONS: Step = {
  text: 'Show the subject, names and key usages of the certificate.',
  command: 'openssl x509 -in {certFile} -noout -subject -ext subjectAltName,extendedKeyUsage',
};

export const tls: RuleAdvice = {
  'tls-files': {
    title: [
      '{member} cannot load its TLS certificate or key.',
      'A TLS certificate or key cannot be loaded.',
    ],
    what: [
      'An `https` URL needs a certificate and its matching key, both in PEM format.',
      '`{path}` is missing or is not a file.',
    ],
    check: [
      {
        text:
          'Check `--cert-file`, `--key-file`, `--peer-cert-file` and `--peer-key-file`. In a ' +
          'container, the files must be mounted at those paths.',
      },
      {
        text: 'Check that the certificate and the key contain the same public key.',
        command:
          'diff <(openssl x509 -in {certFile} -noout -pubkey) <(openssl pkey -in {keyFile} ' +
          '-pubout)',
      },
    ],
    fix: [
      {
        text: 'Correct the paths or restore the matching pair of files, then start etcd again.',
      },
    ],
  },
  'tls-expired': {
    title: [
      'The certificate of {member} has expired or is not valid yet.',
      'A certificate has expired or is not valid yet.',
    ],
    what: [
      'Every new connection that uses the certificate fails.',
      'It expired at {expiry}.',
      'It becomes valid at {notBefore}, so a clock is probably wrong.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      {
        text: 'Show the validity dates of the server, peer, client and CA certificates.',
        command: 'openssl x509 -in {certFile} -noout -dates',
      },
      {
        text: 'Check the clock on both machines.',
        command: 'date -u',
      },
    ],
    fix: [
      {
        text:
          'Correct the clock if it is wrong. Otherwise renew the certificate with the same CA. ' +
          'With kubeadm, run `kubeadm certs renew all` and restart the control plane pods, on ' +
          'one control plane node at a time.',
      },
      RESTART,
    ],
  },
  'tls-wrong-name': {
    title: [
      'The certificate of {member} does not list its address.',
      'A certificate does not list the address that it is used for.',
    ],
    what: [
      'The host name or IP address must be among the subject alternative names (SANs).',
      '`{wanted}` is missing.',
      'The certificate is valid for `{validFor}`.',
      'etcd also accepts a peer if DNS links `{source}` to a name in its certificate, so a DNS ' +
        'failure causes the same error.',
      SUSPECTS,
    ],
    check: [
      SHOW_EXTENSIONS,
      {
        text:
          'On the member that logs the error, check that a name in the certificate resolves to ' +
          '`{source}`. A wildcard name needs a matching reverse lookup instead.',
        command: 'getent hosts {certificateName} {source}',
      },
      {
        text:
          'Check whether one member’s certificate was copied to the others. etcd also checks ' +
          'the address that a peer connects from, which NAT or a proxy can change.',
      },
    ],
    fix: [
      {
        text:
          'Issue each member a certificate whose SANs include every host name and IP address ' +
          'in its peer and client URLs.',
      },
      RESTART,
    ],
  },
  'tls-key-usage': {
    title: [
      'The certificate of {member} lacks a required key usage.',
      'A certificate lacks a required key usage.',
    ],
    what: [
      'A peer certificate needs both `serverAuth` and `clientAuth`. With ' +
        '`--client-cert-auth`, so does the server certificate, because etcd’s gRPC gateway ' +
        'connects with it.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [SHOW_EXTENSIONS],
    fix: [
      {
        text:
          'Issue the certificate again with the missing extended key usage. A client ' +
          'certificate needs `clientAuth`.',
      },
      RESTART,
    ],
  },
  'tls-unknown-authority': {
    title: [
      'The certificate of {member} is signed by a CA that the other side does not trust.',
      'A certificate is signed by a CA that the other side does not trust.',
    ],
    what: [
      'The handshake fails because the certificate does not chain to the trusted CA file.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      VERIFY_CHAIN,
      {
        text: 'Compare the CA file on all members and clients.',
        command: 'openssl x509 -in {caFile} -noout -fingerprint -sha256',
      },
    ],
    fix: [
      {
        text:
          'Issue the certificate again from the cluster’s CA, or correct ' +
          '`--peer-trusted-ca-file`, `--trusted-ca-file` or the client’s `--cacert`. While you ' +
          'rotate a CA, put both CAs in the trusted file.',
      },
      RESTART,
    ],
  },
  'tls-not-allowed': {
    title: [
      'The certificate of {member} is not on the allowed list, or was revoked.',
      'A certificate is not on the allowed list, or was revoked.',
    ],
    what: [
      'The CA is trusted, but etcd rejects the certificate’s common name, host name or ' +
        'serial number.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      SHOW_EXTENSIONS,
      {
        text:
          'Compare it with `--peer-cert-allowed-cn`, `--peer-cert-allowed-hostname`, ' +
          '`--client-cert-allowed-hostname` and any revocation list.',
      },
    ],
    fix: [
      {
        text:
          'If the connection is legitimate, issue a certificate with an allowed name, or ' +
          'correct the flag.',
      },
      RESTART,
    ],
  },
  'tls-no-certificate': {
    title: [
      '{member} connects without a client certificate.',
      'A client connects without the certificate that etcd requires.',
    ],
    what: [
      'etcd requires a certificate when `--client-cert-auth` or a trusted CA file is set. ' +
        'The same applies to the peer flags.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      {
        text:
          'Find the program at the remote address. It is often a health check or a metrics ' +
          'scraper.',
      },
    ],
    fix: [
      {
        text: 'Give the client a certificate from the trusted CA.',
        command:
          'etcdctl --endpoints={endpoints} --cacert={caFile} --cert={clientCert} ' +
          '--key={clientKey} endpoint health',
      },
      {
        text: 'For health checks and metrics, serve a separate port with `--listen-metrics-urls`.',
      },
    ],
  },
  'tls-scheme': {
    title: [
      '{member} and the other side disagree about using TLS.',
      'One side uses TLS and the other plain HTTP.',
    ],
    what: [
      'A URL says `http` where the port expects `https`, or the reverse.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      LIST_MEMBERS,
      {
        text:
          'Compare the schemes in the listen URLs, the advertised URLs and the clients’ ' +
          'endpoints.',
      },
    ],
    fix: [
      {
        text: 'Use the same scheme on both sides. For `https`, clients also need the CA file.',
      },
    ],
  },
  'tls-protocol': {
    title: ['The two sides have no TLS version or cipher suite in common.'],
    what: [
      'The handshake fails before any certificate is checked. Security scanners cause this ' +
        'error on purpose.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      {
        text:
          'Compare `--cipher-suites`, `--tls-min-version` and `--tls-max-version` with the ' +
          'other side’s settings.',
      },
    ],
    fix: [
      {
        text:
          'Upgrade the older side, or allow a suite that both support and that fits the ' +
          'certificate’s key type.',
      },
      RESTART,
    ],
  },
  'tls-handshake': {
    title: ['TLS handshakes with {member} fail.', 'TLS handshakes fail.'],
    what: [
      'The side that rejects a certificate logs the reason. The other side only sees an ' +
        'alert such as `bad certificate`, so read both logs.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [VERIFY_CHAIN, SHOW_EXTENSIONS],
    fix: [
      {
        text:
          'Give the other side the CA file that signed the certificate, and connect to an ' +
          'address that the certificate lists. If the certificate is wrong or expired, issue ' +
          'it again.',
      },
      RESTART,
    ],
  },
};
