/** Printers for watch responses. */

import { ResponseHeader, type WatchResponse } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import {
  eventName,
  field,
  outputFormat,
  printHeader,
  printJson,
  printKv,
  printKvFields,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import { jsonObject, messageJson } from '#terminal/etcdctl/output/go-text.ts';
import type { ScriptContext } from '#terminal/etcdctl/script.ts';

export function printWatch(ctx: ScriptContext, r: WatchResponse): void {
  const format = outputFormat(ctx);
  if (format === 'json') {
    const { printsCancelReason, printsNullEvents } = clientRules(ctx.start.profile);
    const events = r.events.map((e) => messageJson('mvccpb.Event', e));
    printJson(
      ctx,
      jsonObject(
        ['Header', messageJson('etcdserverpb.ResponseHeader', r.header ?? ResponseHeader.create())],
        ['Events', printsNullEvents && events.length === 0 ? null : events],
        ['CompactRevision', r.compactRevision],
        ['Canceled', r.canceled],
        ['Created', r.created],
        ['CancelReason', printsCancelReason ? r.cancelReason : undefined],
      ),
    );
  } else if (format === 'simple') {
    for (const e of r.events) {
      ctx.stdout(`${eventName(e)}\n`);
      if (e.prevKv !== undefined) printKv(ctx, e.prevKv);
      if (e.kv !== undefined) printKv(ctx, e.kv);
    }
  } else if (format === 'fields') {
    printHeader(ctx, r.header);
    for (const e of r.events) {
      field(ctx, 'Type', eventName(e));
      if (e.prevKv !== undefined) printKvFields(ctx, 'Prev', e.prevKv);
      if (e.kv !== undefined) printKvFields(ctx, '', e.kv);
    }
  } else
    printProtobufOrFail(ctx, format, 'etcdserverpb.WatchResponse', {
      ...r,
      watchId: 0n,
      cancelReason: '',
      fragment: false,
    });
}
