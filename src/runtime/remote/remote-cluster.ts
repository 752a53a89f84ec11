/**
 * Reads a remote cluster, using only the configured endpoints. Polling must not add entries to the
 * Raft log, so it avoids `/health`, alarm and user requests, which etcd proposes. Alarms are read
 * from the status instead.
 */

import type * as v from 'valibot';

import type {
  RemoteClusterView,
  RemoteEndpoint,
  RemoteMemberView,
  RemoteStatus,
} from '#protocol/remote.ts';
import { isSameEndpoint } from '#runtime/remote/endpoints.ts';
import type { GatewayTransport, GatewayResult, GatewayFailure } from '#runtime/remote/gateway.ts';
import {
  membersResponseSchema,
  parseGatewayResponse,
  statusResponseSchema,
} from '#runtime/remote/gateway-schemas.ts';
import { Session, type User } from '#runtime/remote/session.ts';

const STATUS_TIMEOUT_MILLIS = 2500;
const REQUEST_TIMEOUT_MILLIS = 15_000;
const STREAM_TIMEOUT_MILLIS = 3000;
/**
 * How long a poll waits for an endpoint that timed out last time, so that it does not hold up the
 * others.
 */
const GRACE_MILLIS = 250;
const NEVER_REACHED: GatewayFailure = {
  type: 'trouble',
  kind: 'silent',
  detail: 'this member was never reached',
};
const QUOTA = /^etcd_server_quota_backend_bytes (\S+)$/m;
const VERSION = /"etcdserver":\s*"([^"]+)"/;
/** Version 3.4, encoded as major * 100 + minor. */
const FIRST_VERSION = 304;
/** etcd omits the member ID if it is 0. In 3.7, protobuf-go varies the spacing between builds. */
const ALARM = /(?:memberID:(\d+) +)?alarm:(\w+)/;
const NOT_ETCD: GatewayFailure = {
  type: 'trouble',
  kind: 'not-etcd',
  detail: 'the response is not from etcd',
};

type Status = v.InferOutput<typeof statusResponseSchema>;
type Member = v.InferOutput<typeof membersResponseSchema>['members'][number];
type EndpointProbe =
  | { readonly url: string; readonly status: Status }
  | { readonly url: string; readonly status: undefined; readonly trouble: GatewayFailure };
type Answering = Extract<EndpointProbe, { status: Status }>;

/** Mutable: caches each endpoint's member ID. */
export class RemoteClusterReader {
  /** The user whom etcd sees, if known. */
  readonly userName: string | undefined;
  readonly #urls: readonly string[];
  readonly #session: Session;
  readonly #ids = new Map<string, string>();
  /** Backend quota by endpoint, read from the metrics once per etcd process. */
  readonly #quotas = new Map<string, number | undefined>();
  readonly #lastSeen = new Map<string, EndpointProbe>();
  /** The last member list that could be read. */
  #listed: { readonly cluster: string; readonly members: readonly Member[] } | undefined;

  /**
   * @param mayWrite allows requests that change the cluster
   * @param commonName of the client certificate
   */
  constructor(
    urls: readonly string[],
    ask: GatewayTransport,
    user?: User,
    mayWrite = false,
    commonName?: string,
  ) {
    this.userName = user?.name ?? commonName;
    this.#urls = urls;
    this.#session = new Session(ask, user, mayWrite);
  }

  get mayWrite(): boolean {
    return this.#session.mayWrite;
  }

  async look(): Promise<RemoteClusterView> {
    const all = await Promise.all(this.#urls.map((url) => this.#poll(url)));
    const first = all.find(({ status }) => status !== undefined)?.status?.header.cluster_id ?? '';
    const seen = all.map((one): EndpointProbe =>
      one.status === undefined || one.status.header.cluster_id === first
        ? one
        : {
            url: one.url,
            status: undefined,
            trouble: {
              type: 'trouble',
              kind: 'other-cluster',
              detail: one.status.header.cluster_id,
            },
          },
    );
    for (const { url, status } of all) {
      if (status?.header.cluster_id === first) this.#ids.set(url, status.header.member_id);
      else if (status !== undefined) this.#ids.delete(url);
    }
    const answering = seen
      .filter((one) => one.status !== undefined)
      .toSorted(
        (a, b) =>
          Number(a.status.isLearner) - Number(b.status.isLearner) ||
          b.status.raftAppliedIndex - a.status.raftAppliedIndex,
      );
    const [{ listed, error }, signInTroubles] = await Promise.all([
      this.#listMembers(first, answering),
      Promise.all(seen.map((one) => this.#checkSignIn(one))),
      Promise.all(answering.map(({ url }) => this.#readQuota(url))),
    ]);
    const members = this.#members(listed, answering);
    const orphanedAlarms = answering
      .slice(0, 1)
      .flatMap(alarmsOf)
      .filter(({ id }) => !members.some((member) => member.id === id));
    const endpoints = seen.map((one, at): RemoteEndpoint => {
      const trouble = one.status === undefined ? one.trouble : signInTroubles[at];
      return {
        url: one.url,
        id:
          this.#ids.get(one.url) ??
          members.find(({ endpoints: urls }) => urls.includes(one.url))?.id ??
          '',
        trouble: trouble === undefined ? undefined : { kind: trouble.kind, detail: trouble.detail },
      };
    });
    const isSignInBlocked =
      answering.length > 0 &&
      answering.every(({ url, status }) => status.leader === '' && this.#session.needsSignIn(url));
    return {
      mayWrite: this.mayWrite,
      id: first,
      members,
      endpoints,
      ...(orphanedAlarms.length === 0 ? {} : { orphanedAlarms }),
      ...(error === undefined ? {} : { memberListError: error }),
      ...(isSignInBlocked ? { isSignInBlocked } : {}),
    };
  }

  /** Asks the member of this id through one of its endpoints. */
  async ask(id: string, path: string, body: unknown): Promise<GatewayResult> {
    const url = this.#urlOf(id);
    return url === undefined
      ? NEVER_REACHED
      : this.#session.ask(url, path, body, REQUEST_TIMEOUT_MILLIS);
  }

  /**
   * Reads a stream from the member with this ID until `until` returns true or the timeout expires.
   */
  async listen(
    id: string,
    path: string,
    body: unknown,
    until: (line: string) => boolean,
  ): Promise<GatewayResult> {
    const url = this.#urlOf(id);
    return url === undefined
      ? NEVER_REACHED
      : this.#session.ask(url, path, body, STREAM_TIMEOUT_MILLIS, until);
  }

  /**
   * Sends a request to an endpoint given as `host:port` or a full URL, as in etcdctl. Returns
   * undefined if it is not a configured endpoint.
   */
  requestAt(address: string, path: string, body: unknown): Promise<GatewayResult> | undefined {
    const url =
      this.#urls.find((one) => one === address) ??
      this.#urls.find((one) => isSameEndpoint(one, address));
    return url === undefined
      ? undefined
      : this.#session.ask(url, path, body, REQUEST_TIMEOUT_MILLIS);
  }

  /**
   * Returns the metrics by member id. Endpoints that failed the last poll are skipped, so that they
   * cause no delay.
   */
  async metrics(): Promise<ReadonlyMap<string, string>> {
    const reachable = Array.from(this.#ids).filter(
      ([url]) => this.#lastSeen.get(url)?.status !== undefined,
    );
    const all = await Promise.all(
      reachable.map(
        async ([url, id]) =>
          [id, await this.#session.ask(url, '/metrics', undefined, STATUS_TIMEOUT_MILLIS)] as const,
      ),
    );
    return new Map(
      all.flatMap(([id, answer]) => (answer.type === 'ok' ? [[id, answer.text] as const] : [])),
    );
  }

  /** Returns an endpoint of a member, preferring one that answered the last poll. */
  #urlOf(id: string): string | undefined {
    const urls = this.#urls.filter((url) => this.#ids.get(url) === id);
    return urls.find((url) => this.#lastSeen.get(url)?.status !== undefined) ?? urls[0];
  }

  #poll(url: string): Promise<EndpointProbe> {
    const last = this.#lastSeen.get(url);
    const next = this.#statusOf(url).then((seen) => {
      this.#lastSeen.set(url, seen);
      if (seen.status === undefined) this.#quotas.delete(url);
      return seen;
    });
    if (last === undefined || last.status !== undefined || last.trouble.kind !== 'silent')
      return next;
    return Promise.race([
      next,
      new Promise<EndpointProbe>((resolve) => void setTimeout(() => resolve(last), GRACE_MILLIS)),
    ]);
  }

  async #statusOf(url: string): Promise<EndpointProbe> {
    const answer = await this.#session.ask(
      url,
      '/v3/maintenance/status',
      {},
      STATUS_TIMEOUT_MILLIS,
    );
    if (answer.type === 'trouble')
      return { url, status: undefined, trouble: await this.#diagnose(url, answer) };
    const status = parseGatewayResponse(statusResponseSchema, answer.text);
    if (status === undefined || status.header.member_id === '')
      return { url, status: undefined, trouble: NOT_ETCD };
    if (!isTooOld(status.version)) return { url, status };
    return {
      url,
      status: undefined,
      trouble: { type: 'trouble', kind: 'too-old', detail: status.version },
    };
  }

  /** Refines a failed status request by checking whether the endpoint serves etcd's `/version`. */
  async #diagnose(url: string, trouble: GatewayFailure): Promise<GatewayFailure> {
    // etcd rejects a common name without CORS headers, so a browser sees only a network error.
    const mayBeCommonName = trouble.kind === 'no-answer' && url.startsWith('https:');
    if (trouble.kind !== 'not-etcd' && !mayBeCommonName) return trouble;
    const answer = await this.#session.ask(url, '/version', undefined, STATUS_TIMEOUT_MILLIS);
    const version = answer.type === 'ok' ? VERSION.exec(answer.text)?.[1] : undefined;
    if (version === undefined) return trouble;
    // Before 3.4 the gateway had a different path.
    const kind = isTooOld(version) ? 'too-old' : mayBeCommonName ? 'gateway-blocked' : 'no-gateway';
    return { type: 'trouble', kind, detail: version };
  }

  /**
   * Returns the error if signing in fails. Learners and members without a leader cannot sign anyone
   * in.
   */
  async #checkSignIn({ url, status }: EndpointProbe): Promise<GatewayFailure | undefined> {
    return status === undefined || status.isLearner || status.leader === ''
      ? undefined
      : this.#session.checkSignIn(url);
  }

  async #readQuota(url: string): Promise<void> {
    if (this.#quotas.has(url)) return;
    const metrics = await this.#session.ask(url, '/metrics', undefined, STATUS_TIMEOUT_MILLIS);
    const quota = metrics.type === 'ok' ? Number(QUOTA.exec(metrics.text)?.[1]) : NaN;
    this.#quotas.set(url, Number.isFinite(quota) ? quota : undefined);
  }

  /**
   * Reads the member list from the first member that provides it. If none does, returns the last
   * known list plus the members that answer.
   */
  async #listMembers(
    cluster: string,
    answering: readonly Answering[],
  ): Promise<{ listed: readonly Member[]; error: string | undefined }> {
    let error: string | undefined;
    for (const { url } of answering) {
      const answer = await this.#session.ask(
        url,
        '/v3/cluster/member/list',
        {},
        STATUS_TIMEOUT_MILLIS,
      );
      const members =
        answer.type === 'ok'
          ? parseGatewayResponse(membersResponseSchema, answer.text)?.members
          : undefined;
      if (members !== undefined) {
        this.#listed = { cluster, members };
        return { listed: members, error: undefined };
      }
      error ??= (answer.type === 'trouble' ? answer : NOT_ETCD).detail;
    }
    const known = this.#listed?.cluster === cluster ? this.#listed.members : [];
    const byId = new Map(
      [...answering.map(({ status }) => unlisted(status)), ...known].map((member) => [
        member.ID,
        member,
      ]),
    );
    return { listed: [...byId.values()], error };
  }

  /**
   * Combines the member list with each member's own status.
   * @param answering voters before learners, then by descending applied index
   */
  #members(
    listed: readonly Member[],
    answering: readonly Answering[],
  ): readonly RemoteMemberView[] {
    const [newest] = answering;
    if (newest === undefined) return [];
    const known = listed.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
    const alarms = alarmsOf(newest);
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
            (this.#ids.get(url) ?? '') === member.ID ||
            (!this.#ids.has(url) && member.clientURLs.some((own) => isSameEndpoint(own, url))),
        ),
        alarms: alarms.filter(({ id }) => id === member.ID).map(({ alarm }) => alarm),
      };
    });
  }

  #statusView({ url, status }: Answering): RemoteStatus {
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

const alarmsOf = ({ status }: Answering) =>
  status.errors.flatMap((line) => {
    const [, id, alarm] = ALARM.exec(line) ?? [];
    if (alarm === undefined) return [];
    return [{ id: id === undefined ? '' : BigInt(id).toString(16), alarm }];
  });

function isTooOld(version: string): boolean {
  const [major = NaN, minor = NaN] = version.split('.').map(Number);
  return major * 100 + minor < FIRST_VERSION;
}

/** A member known only from its status, because MemberList was rejected. */
const unlisted = ({ header, isLearner }: Status): Member => ({
  ID: header.member_id,
  name: '',
  peerURLs: [],
  clientURLs: [],
  isLearner,
});
