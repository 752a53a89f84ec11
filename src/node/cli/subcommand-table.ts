/** The subcommands of `etcd-playground`. Each loads on demand, so that it slows no other down. */

import type { Subcommand } from '#node/cli/subcommand.ts';

interface SubcommandEntry {
  readonly name: string;
  /** One line for `etcd-playground --help`. */
  readonly summary: string;
  readonly load: () => Promise<Subcommand>;
}

export const SUBCOMMANDS: readonly SubcommandEntry[] = [
  {
    name: 'diagnose',
    summary: 'name what is wrong with a real cluster, from its logs, configuration or status',
    load: async () => (await import('#node/cli/diagnose/run-diagnose.ts')).runDiagnose,
  },
  {
    name: 'incident',
    summary: 'build a timeline of an incident from the logs of a real cluster',
    load: async () => (await import('#node/cli/incident/run-incident.ts')).runIncident,
  },
  {
    name: 'check-raft',
    summary: 'test your own implementation of Raft, written in any language',
    load: async () => (await import('#node/cli/check-raft/run-check-raft.ts')).runCheckRaft,
  },
  {
    name: 'scenario',
    summary: 'run a scenario as fast as possible, or check a lesson',
    load: async () => (await import('#node/cli/scenario/run-scenario.ts')).runScenario,
  },
  {
    name: 'chaos',
    summary: 'search simulated clusters for safety violations under random faults',
    load: async () => (await import('#node/cli/chaos/run-chaos.ts')).runChaosSearch,
  },
  {
    name: 'linearizable',
    summary: 'check whether client histories are linearizable',
    load: async () => (await import('#node/cli/run-linearizable.ts')).runLinearizable,
  },
  {
    name: 'possible',
    summary: 'check whether a Raft cluster can reach a given state',
    load: async () => (await import('#node/cli/run-possible.ts')).runPossible,
  },
  {
    name: 'decided',
    summary: 'find the point in a run at which its outcome became likely',
    load: async () => (await import('#node/cli/run-decided.ts')).runDecided,
  },
];

export const findSubcommand = (name: string | undefined): SubcommandEntry | undefined =>
  SUBCOMMANDS.find((subcommand) => subcommand.name === name);
