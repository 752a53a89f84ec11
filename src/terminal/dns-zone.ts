/**
 * The playground's DNS, a file of records in `dig` format. Only SRV records matter, since every
 * host name resolves to the local machine.
 *
 *     _etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 infra0.example.com.
 */

export const ZONE_FILE = '/etc/dns.zone';

export interface SrvRecord {
  /** Includes the trailing dot. */
  readonly target: string;
  readonly port: number;
}

const RECORD =
  /^([\w.-]+?)\.?\s+(?:\d+\s+)?(?:IN\s+)?SRV\s+\d+\s+\d+\s+(\d{1,5})\s+([\w.-]+?)\.?\s*(?:;.*)?$/i;

/** Returns a service's records in file order, or Go's error message if there are none. */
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

/** Hint shown when the zone file is missing. */
export const ZONE_HINT = `# ${ZONE_FILE} is the name service here, a line a record: _etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 infra0.example.com.\n`;
