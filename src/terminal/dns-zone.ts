/**
 * The name service of the playground's machine: a file with records as `dig` prints them. Only SRV records mean
 * something, since every name of them is this machine's.
 *
 *     _etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 infra0.example.com.
 */

/** Where it is. */
export const ZONE_FILE = '/etc/dns.zone';

export interface SrvRecord {
  /** With its dot at the end. */
  readonly target: string;
  readonly port: number;
}

const RECORD =
  /^([\w.-]+?)\.?\s+(?:\d+\s+)?(?:IN\s+)?SRV\s+\d+\s+\d+\s+(\d{1,5})\s+([\w.-]+?)\.?\s*(?:;.*)?$/i;

/** Records of a service, in the order of the file. A text says that there are none, as Go does. */
export function lookUpService(
  zone: string,
  service: string,
  domain: string,
): readonly SrvRecord[] | string {
  const name = `_${service}._tcp.${domain.replace(/\.$/, '')}`;
  const found = zone.split('\n').flatMap((line): readonly SrvRecord[] => {
    const [, owner = '', port = '', target = ''] = RECORD.exec(line.trim()) ?? [];
    return owner.toLowerCase() === name.toLowerCase()
      ? [{ target: `${target}.`, port: Number(port) }]
      : [];
  });
  return found.length > 0 ? found : `lookup ${name} on 127.0.0.1:53: no such host`;
}

/** What a person is told who has no such file. */
export const ZONE_HINT = `# ${ZONE_FILE} is the name service here, a line a record: _etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 infra0.example.com.\n`;
