/** Advice for certificates and TLS handshakes. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';

const COUNT = '该错误出现了 {count} 次。';

const SUSPECTS = '涉及的成员有 {suspects}。';

const REMOTE = '连接的另一端是 {remote}。';

const RESTART: Step = {
  text: '如果修改了参数或 CA 文件，请逐个重启成员。替换后的证书和私钥会在建立新连接时自动加载。',
};

const VERIFY_CHAIN: Step = {
  text: '用对方信任的 CA 文件验证该证书。',
  command: 'openssl verify -CAfile {caFile} {certFile}',
};

const SHOW_EXTENSIONS: Step = {
  text: '查看证书的主体、名称和密钥用途。',
  command: 'openssl x509 -in {certFile} -noout -subject -ext subjectAltName,extendedKeyUsage',
};

export const tls: RuleAdvice = {
  'tls-files': {
    title: ['{member} 无法加载 TLS 证书或私钥。', '无法加载 TLS 证书或私钥。'],
    what: ['`https` URL 需要 PEM 格式的证书以及与之匹配的私钥。', '`{path}` 不存在或不是文件。'],
    check: [
      {
        text:
          '检查 `--cert-file`、`--key-file`、`--peer-cert-file` 和 `--peer-key-file`。' +
          '在容器中，这些文件必须挂载到对应路径。',
      },
      {
        text: '确认证书和私钥对应同一个公钥。',
        command:
          'diff <(openssl x509 -in {certFile} -noout -pubkey) <(openssl pkey -in {keyFile} ' +
          '-pubout)',
      },
    ],
    fix: [
      {
        text: '更正路径或恢复相互匹配的证书和私钥，然后重新启动 etcd。',
      },
    ],
  },
  'tls-expired': {
    title: ['{member} 的证书已过期或尚未生效。', '有证书已过期或尚未生效。'],
    what: [
      '使用该证书的新连接都会失败。',
      '证书已于 {expiry} 过期。',
      '证书到 {notBefore} 才生效，很可能是某台机器的时钟不准。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      {
        text: '查看服务端、对等、客户端和 CA 证书的有效期。',
        command: 'openssl x509 -in {certFile} -noout -dates',
      },
      {
        text: '检查两台机器的时钟。',
        command: 'date -u',
      },
    ],
    fix: [
      {
        text:
          '如果时钟不准，请先校准；否则用同一个 CA 重新签发证书。使用 kubeadm 时，' +
          '逐个在控制平面节点上运行 `kubeadm certs renew all`，然后重启该节点的控制平面 Pod。',
      },
      RESTART,
    ],
  },
  'tls-wrong-name': {
    title: ['{member} 的证书不包含它的地址。', '证书不包含实际使用的地址。'],
    what: [
      '主机名或 IP 地址必须列在证书的主体备用名称（SAN）中。',
      '其中缺少 `{wanted}`。',
      '该证书适用于 `{validFor}`。',
      '如果 DNS 能把 `{source}` 对应到证书中的某个名称，etcd 也会接受该对等成员，' +
        '因此 DNS 故障会导致同样的错误。',
      SUSPECTS,
    ],
    check: [
      SHOW_EXTENSIONS,
      {
        text:
          '在记录该错误的成员上，检查证书中是否有名称解析到 `{source}`。' +
          '通配符名称则要求反向解析的结果与之匹配。',
        command: 'getent hosts {certificateName} {source}',
      },
      {
        text:
          '检查是否把某个成员的证书复制给了其他成员。etcd 还会校验对等成员的来源地址，而 NAT ' +
          '或代理可能改变该地址。',
      },
    ],
    fix: [
      {
        text: '为每个成员签发证书，使其 SAN 包含 peer URL 和客户端 URL 中的所有主机名和 IP 地址。',
      },
      RESTART,
    ],
  },
  'tls-key-usage': {
    title: ['{member} 的证书缺少必需的密钥用途。', '证书缺少必需的密钥用途。'],
    what: [
      '对等证书必须同时具有 `serverAuth` 和 `clientAuth` 用途。启用 `--client-cert-auth` ' +
        '时服务端证书也是如此，因为 etcd 的 gRPC 网关会用它发起连接。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [SHOW_EXTENSIONS],
    fix: [
      {
        text: '重新签发证书并加上缺少的扩展密钥用途。客户端证书需要 `clientAuth`。',
      },
      RESTART,
    ],
  },
  'tls-unknown-authority': {
    title: ['{member} 的证书由对方不信任的 CA 签发。', '证书由对方不信任的 CA 签发。'],
    what: ['证书无法通过受信任 CA 文件的验证，因此握手失败。', COUNT, SUSPECTS, REMOTE],
    check: [
      VERIFY_CHAIN,
      {
        text: '比较所有成员和客户端上的 CA 文件。',
        command: 'openssl x509 -in {caFile} -noout -fingerprint -sha256',
      },
    ],
    fix: [
      {
        text:
          '用集群的 CA 重新签发证书，或更正 `--peer-trusted-ca-file`、`--trusted-ca-file` ' +
          '或客户端的 `--cacert`。轮换 CA 期间，请把新旧两个 CA 都放入受信任文件。',
      },
      RESTART,
    ],
  },
  'tls-not-allowed': {
    title: ['{member} 的证书不在允许范围内或已被吊销。', '证书不在允许范围内或已被吊销。'],
    what: ['CA 受信任，但 etcd 拒绝了该证书的通用名称、主机名或序列号。', COUNT, SUSPECTS, REMOTE],
    check: [
      SHOW_EXTENSIONS,
      {
        text:
          '将它与 ' +
          '`--peer-cert-allowed-cn`、`--peer-cert-allowed-hostname`、`--client-cert-allowed-hostname` ' +
          '以及吊销列表对照。',
      },
    ],
    fix: [
      {
        text: '如果该连接是正当的，请签发名称符合要求的证书，或更正参数。',
      },
      RESTART,
    ],
  },
  'tls-no-certificate': {
    title: ['{member} 连接时没有提供客户端证书。', '客户端连接时没有提供 etcd 要求的证书。'],
    what: [
      '设置了 `--client-cert-auth` 或受信任 CA 文件后，etcd 会要求对方提供证书。' +
        '对等连接的参数同理。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [
      {
        text: '找出远端地址上的程序，常见的是健康检查或指标采集程序。',
      },
    ],
    fix: [
      {
        text: '为客户端配置由受信任 CA 签发的证书。',
        command:
          'etcdctl --endpoints={endpoints} --cacert={caFile} --cert={clientCert} ' +
          '--key={clientKey} endpoint health',
      },
      {
        text: '对于健康检查和指标采集，可用 `--listen-metrics-urls` 单独开放一个端口。',
      },
    ],
  },
  'tls-scheme': {
    title: [
      '{member} 与对方在是否使用 TLS 上不一致。',
      '连接的一端使用 TLS，另一端使用明文 HTTP。',
    ],
    what: ['某个 URL 写的是 `http` 而端口要求 `https`，或者正好相反。', COUNT, SUSPECTS, REMOTE],
    check: [
      LIST_MEMBERS,
      {
        text: '比较监听 URL、对外公布的 URL 和客户端端点中的协议。',
      },
    ],
    fix: [
      {
        text: '两端使用相同的协议。使用 `https` 时，客户端还需要 CA 文件。',
      },
    ],
  },
  'tls-protocol': {
    title: ['两端没有共同支持的 TLS 版本或密码套件。'],
    what: ['握手在校验证书之前就失败了。安全扫描器也会有意触发该错误。', COUNT, SUSPECTS, REMOTE],
    check: [
      {
        text: '将 `--cipher-suites`、`--tls-min-version` 和 `--tls-max-version` 与对方的设置对照。',
      },
    ],
    fix: [
      {
        text: '升级较旧的一端，或启用双方都支持且与证书密钥类型匹配的套件。',
      },
      RESTART,
    ],
  },
  'tls-handshake': {
    title: ['与 {member} 的 TLS 握手失败。', 'TLS 握手失败。'],
    what: [
      '拒绝证书的一端会记录原因，另一端只能看到 `bad certificate` 之类的告警，' +
        '因此请查看两端的日志。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    check: [VERIFY_CHAIN, SHOW_EXTENSIONS],
    fix: [
      {
        text:
          '把签发该证书的 CA 文件提供给对方，并使用证书中列出的地址连接。如果证书有误或已过期，' +
          '请重新签发。',
      },
      RESTART,
    ],
  },
};
