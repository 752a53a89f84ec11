/** `etcdctl downgrade` (3.6 and later), which returns a cluster to the previous version. */

import {
  DowngradeRequest,
  DowngradeRequest_DowngradeAction,
  type DowngradeResponse,
} from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import {
  notSupported,
  outputFormat,
  printMessage,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import {
  exit,
  Exit,
  fail,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const TYPE = 'etcdserverpb.DowngradeResponse';

function print(ctx: ScriptContext, response: DowngradeResponse, what: string): void {
  const format = outputFormat(ctx);
  if (format === 'simple')
    ctx.stdout(`Downgrade ${what} success, cluster version ${response.version}\n`);
  else if (format === 'json') printMessage(ctx, TYPE, response);
  else if (format === 'protobuf') printProtobufOrFail(ctx, format, TYPE, response);
  else notSupported(format);
}

function target({ args }: ScriptContext): string {
  const [version] = args;
  if (version === undefined) return fail(Exit.BadArgs, 'TARGET_VERSION not provided');
  if (args.length > 1) return fail(Exit.BadArgs, 'too many arguments');
  return version === '' ? fail(Exit.BadArgs, 'target version not provided') : version;
}

const withTarget = (action: DowngradeRequest_DowngradeAction, what: string) =>
  function* run(ctx: ScriptContext): Script {
    const version = target(ctx);
    yield* connect(ctx);
    print(
      ctx,
      yield* mustCall(MaintenanceService.Downgrade, DowngradeRequest.create({ action, version })),
      what,
    );
    return exit();
  };

function* cancel(ctx: ScriptContext): Script {
  yield* connect(ctx);
  const request = DowngradeRequest.create({ action: DowngradeRequest_DowngradeAction.CANCEL });
  print(ctx, yield* mustCall(MaintenanceService.Downgrade, request), 'cancel');
  return exit();
}

export const downgradeCommand: Command = {
  name: 'downgrade',
  use: '<subcommand>',
  short: 'Downgrades the cluster to the previous minor version',
  flags: [],
  children: [
    { name: 'cancel', use: '', short: 'Cancels a downgrade', flags: [], run: cancel },
    {
      name: 'enable',
      use: '<TARGET_VERSION>',
      short: 'Starts a downgrade, so older members can join',
      flags: [],
      run: withTarget(DowngradeRequest_DowngradeAction.ENABLE, 'enable'),
    },
    {
      name: 'validate',
      use: '<TARGET_VERSION>',
      short: 'Checks whether a downgrade can start',
      flags: [],
      run: withTarget(DowngradeRequest_DowngradeAction.VALIDATE, 'validate'),
    },
  ],
};
