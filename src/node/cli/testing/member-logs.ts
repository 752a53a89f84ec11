/** Runs the simulator and returns each member's log as `etcd` prints it, by file name. */

import { runChaos, type ChaosPlan } from '#analysis/chaos/run.ts';
import { assertDefined } from '#base/assert.ts';
import { eventActor, NO_NODE } from '#base/brand.ts';
import { concatBytes, fromUtf8, type Bytes } from '#base/bytes.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { DerivedLog } from '#sim/network/derived-log.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatMemberLog } from '#sim/shell/server/server-log.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

type Logs = Record<string, string>;

function logsOf({ core, options }: Simulator, blocks: readonly Bytes[]): Logs {
  const decoded = blocks.map((block) => ({ block, events: decodeTrace(block) }));
  const all = decoded.flatMap(({ events }) => events);
  const logs: Logs = {};
  for (const slot of core.slots) {
    const relevant = decoded.filter(({ events }) =>
      events.some(({ id }) => [0, slot.actor].includes(eventActor(id))),
    );
    logs[`${slot.name}.log`] = formatMemberLog(
      // This selects zap, which real 3.4 uses with --logger=zap. Its capnslog is not simulated.
      {
        profile: processRules(slot.config.profile).logsWithZap ? slot.config.profile : '3.5',
        epochMillis: options.epochMillis + slot.clock.offset / 1000,
      },
      concatBytes(relevant.map(({ block }) => block)),
      slot.status?.id ?? NO_NODE,
      new DerivedLog(core, slot, all),
    );
  }
  return logs;
}

/** The output of an `etcd --name=NAME` line is added to that member's log. */
export function scenarioLogs(text: string): { readonly logs: Logs; readonly terminal: string } {
  const blocks: Bytes[] = [];
  const printed: Logs = {};
  let terminal = '';
  let name: string | undefined;
  const { sim, failure } = playScenarioSync(
    {
      text,
      programs: PROGRAMS,
      print: (line) => void ([, name] = /etcd --name=(\S+)/.exec(line) ?? []),
      output: (_process, _isStderr, data) => {
        if (name === undefined) terminal += fromUtf8(data);
        else printed[name] = `${printed[name] ?? ''}${fromUtf8(data)}`;
      },
      trace: { block: (bytes) => blocks.push(bytes) },
    },
    createEtcdHost(),
  );
  if (failure !== undefined) throw new Error(`${failure.text}: ${failure.message}`);
  const logs = logsOf(sim, blocks);
  for (const [member, output] of Object.entries(printed))
    logs[`${member}.log`] = `${logs[`${member}.log`] ?? ''}${output}`;
  return { logs, terminal };
}

export function chaosLogs(plan: ChaosPlan): Logs {
  const blocks: Bytes[] = [];
  let sim: Simulator | undefined;
  runChaos(
    { ...plan, sink: { block: (bytes) => blocks.push(bytes) }, person: (own) => void (sim = own) },
    createEtcdHost(),
  );
  return logsOf(assertDefined(sim, 'the simulator'), blocks);
}
