/**
 * A real cluster, read from the endpoints that were given and from no other. Nothing that is asked here enters its Raft
 * log: that leaves out `/health`, alarms and users, for which etcd proposes an entry. Alarms stand in the status, too.
 */

import type * as v from 'valibot';

import type { RealCluster, RealEndpoint, RealMember, RealStatus } from '#view/attached.ts';
import { isSameEndpoint } from '#real/endpoints.ts';
import type { AskGateway, GatewayAnswer, GatewayTrouble } from '#real/gateway.ts';
import { membersAnswer, readAnswer, statusAnswer } from '#real/gateway-answers.ts';
import { Session, type User } from '#real/session.ts';

const STATUS_TIMEOUT_MILLIS = 2500;
const REQUEST_TIMEOUT_MILLIS = 15_000;
const STREAM_TIMEOUT_MILLIS = 3000;
const NEVER_REACHED: GatewayTrouble = { type: 'trouble', kind: 'silent', detail: 'this member was never reached' };
const QUOTA = /^etcd_server_quota_backend_bytes (\S+)$/m;
const VERSION = /"etcdserver":\s*"(\d+)\.(\d+)/;
/** 3.4: major and minor number. */
const FIRST_VERSION = 304;
const ALARM = /memberID:(\d+) alarm:(\w+)/;
const NOT_ETCD: GatewayTrouble = { type: 'trouble', kind: 'not-etcd', detail: 'its answer is none of etcd' };

type Status = v.InferOutput<typeof statusAnswer>;
type Seen =
  | { readonly url: string; readonly status: Status }
  | { readonly url: string; readonly status: undefined; readonly trouble: GatewayTrouble };

/** Mutable: caches the member id of each endpoint. */
export class RealClusterReader {
  readonly #urls: readonly string[];
  readonly #session: Session;
  readonly #ids = new Map<string, string>();
  /** Backend quota by endpoint, read from the metrics once for each process. */
  readonly #quotas = new Map<string, number>();

  /** @param mayWrite allows requests that change the cluster */
  constructor(urls: readonly string[], ask: AskGateway, user?: User, mayWrite = false) {
    this.#urls = urls;
    this.#session = new Session(ask, user, mayWrite);
  }

  get mayWrite(): boolean {
    return this.#session.mayWrite;
  }

  async look(): Promise<RealCluster> {
    const all = await Promise.all(this.#urls.map((url) => this.#statusOf(url)));
    const first = all.find(({ status }) => status !== undefined)?.status?.header.cluster_id ?? '';
    const seen = all.map((one): Seen =>
      one.status === undefined || one.status.header.cluster_id === first
        ? one
        : {
            url: one.url,
            status: undefined,
            trouble: { type: 'trouble', kind: 'other-cluster', detail: one.status.header.cluster_id },
          },
    );
    const members = await this.#members(seen);
    const endpoints = seen.map((one): RealEndpoint => ({
      url: one.url,
      id: this.#ids.get(one.url) ?? members.find(({ endpoints: urls }) => urls.includes(one.url))?.id ?? '',
      trouble: one.status === undefined ? { kind: one.trouble.kind, detail: one.trouble.detail } : undefined,
    }));
    return { mayWrite: this.mayWrite, id: first, members, endpoints };
  }

  /** Asks the member of this id through the first of its endpoints. */
  async ask(id: string, path: string, body: unknown): Promise<GatewayAnswer> {
    const url = this.#urls.find((one) => this.#ids.get(one) === id);
    return url === undefined ? NEVER_REACHED : this.#session.ask(url, path, body, REQUEST_TIMEOUT_MILLIS);
  }

  /** Reads a stream from the member of this id until `until` holds or the timeout passes. */
  async listen(id: string, path: string, body: unknown, until: (line: string) => boolean): Promise<GatewayAnswer> {
    const url = this.#urls.find((one) => this.#ids.get(one) === id);
    return url === undefined ? NEVER_REACHED : this.#session.ask(url, path, body, STREAM_TIMEOUT_MILLIS, until);
  }

  /** Asks an endpoint by the address that etcdctl has for it: `host:port`, or whole. Undefined if it was not given. */
  askAt(address: string, path: string, body: unknown): Promise<GatewayAnswer> | undefined {
    const url = this.#urls.find((one) => one === address) ?? this.#urls.find((one) => isSameEndpoint(one, address));
    return url === undefined ? undefined : this.#session.ask(url, path, body, REQUEST_TIMEOUT_MILLIS);
  }

  /** Each member's metrics, by its id, as far as its port for clients has them. */
  async metrics(): Promise<ReadonlyMap<string, string>> {
    const all = await Promise.all(
      Array.from(this.#ids, async ([url, id]) => [id, await this.#session.ask(url, '/metrics', undefined, STATUS_TIMEOUT_MILLIS)] as const),
    );
    return new Map(all.flatMap(([id, answer]) => (answer.type === 'ok' ? [[id, answer.text] as const] : [])));
  }

  async #statusOf(url: string): Promise<Seen> {
    const ask = (path: string, body?: unknown): Promise<GatewayAnswer> => this.#session.ask(url, path, body, STATUS_TIMEOUT_MILLIS);
    const answer = await ask('/v3/maintenance/status', {});
    if (answer.type === 'trouble') {
      this.#quotas.delete(url);
      if (answer.kind !== 'not-etcd') return { url, status: undefined, trouble: answer };
      // Before 3.4 the gateway had another path.
      const version = await ask('/version');
      const [, major, minor] = (version.type === 'ok' ? VERSION.exec(version.text) : null) ?? [];
      if (major === undefined || minor === undefined) return { url, status: undefined, trouble: answer };
      const kind = Number(major) * 100 + Number(minor) < FIRST_VERSION ? 'too-old' : 'no-gateway';
      return { url, status: undefined, trouble: { type: 'trouble', kind, detail: `${major}.${minor}` } };
    }
    const status = readAnswer(statusAnswer, answer.text);
    if (status === undefined || status.header.member_id === '') return { url, status: undefined, trouble: NOT_ETCD };
    this.#ids.set(url, status.header.member_id);
    if (!this.#quotas.has(url)) {
      const metrics = await ask('/metrics');
      const quota = metrics.type === 'ok' ? Number(QUOTA.exec(metrics.text)?.[1]) : NaN;
      if (Number.isFinite(quota)) this.#quotas.set(url, quota);
    }
    return { url, status };
  }

  /**
   * The member list of the voter with the highest applied index (learners refuse the call), with each member's own
   * status.
   */
  async #members(seen: readonly Seen[]): Promise<readonly RealMember[]> {
    const answering = seen
      .filter((one) => one.status !== undefined)
      .toSorted((a, b) => Number(a.status.isLearner) - Number(b.status.isLearner) || b.status.raftAppliedIndex - a.status.raftAppliedIndex);
    const [newest] = answering;
    if (newest === undefined) return [];
    const answer = await this.ask(newest.status.header.member_id, '/v3/cluster/member/list', {});
    const listed = answer.type === 'ok' ? readAnswer(membersAnswer, answer.text)?.members : undefined;
    const known = (listed ?? answering.map(({ status }) => unlisted(status))).toSorted((a, b) =>
      a.name.localeCompare(b.name, 'en', { numeric: true }),
    );
    const alarms = newest.status.errors.flatMap((line) => {
      const [, id, alarm] = ALARM.exec(line) ?? [];
      return id === undefined || alarm === undefined ? [] : [{ id: BigInt(id).toString(16), alarm }];
    });
    return known.map((member) => {
      const own = answering.find(({ status }) => status.header.member_id === member.ID);
      return {
        id: member.ID,
        name: member.name,
        isLearner: member.isLearner,
        clientUrls: member.clientURLs,
        peerUrls: member.peerURLs,
        status: own === undefined ? undefined : this.#statusView(own),
        endpoints: this.#urls.filter(
          (url) =>
            (this.#ids.get(url) ?? '') === member.ID || (!this.#ids.has(url) && member.clientURLs.some((own) => isSameEndpoint(own, url))),
        ),
        alarms: alarms.filter(({ id }) => id === member.ID).map(({ alarm }) => alarm),
      };
    });
  }

  #statusView({ url, status }: Extract<Seen, { status: Status }>): RealStatus {
    return {
      version: status.version,
      term: status.raftTerm,
      leader: status.leader,
      index: status.raftIndex,
      applied: status.raftAppliedIndex,
      revision: status.header.revision,
      dbSize: status.dbSize,
      dbSizeInUse: status.dbSizeInUse,
      quota: this.#quotas.get(url),
    };
  }
}

/** A member known only from its status, because the member list was refused. */
const unlisted = ({ header, isLearner }: Status): v.InferOutput<typeof membersAnswer>['members'][number] => ({
  ID: header.member_id,
  name: '',
  peerURLs: [],
  clientURLs: [],
  isLearner,
});
