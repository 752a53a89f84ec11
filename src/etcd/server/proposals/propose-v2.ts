import { encodeLossless } from '#base/bytes.ts';
import { InternalRaftRequest, Request } from '#etcd/api/gen/raft-internal.ts';
import type { EventId } from '#base/brand.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { registerProposal } from '#etcd/server/proposals/propose.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';

/** Fields of a v2 request, with strings instead of bytes. */
export interface V2Fields extends Partial<Omit<Request, 'ID' | 'Path' | 'Val' | 'PrevValue'>> {
  readonly path: string;
  readonly value?: string;
  readonly prevValue?: string;
}

/** Proposes a v2 request. */
export function proposeV2(
  server: ServerState,
  waiter: Waiter,
  { path, value = '', prevValue = '', ...fields }: V2Fields,
  cause: EventId,
): void {
  const id = server.ids.next();
  const bytes = {
    Path: encodeLossless(path),
    Val: encodeLossless(value),
    PrevValue: encodeLossless(prevValue),
  };
  const v2 = Request.create({ ...fields, ...bytes, ID: id });
  registerProposal(
    server,
    {
      id,
      waiter,
      data: InternalRaftRequest.encode(InternalRaftRequest.create({ ID: id, v2 })).finish(),
    },
    cause,
  );
}
