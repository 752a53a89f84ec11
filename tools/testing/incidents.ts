/**
 * `npm run incidents -- [SEED…] [--seeds N] [--from SEED] [--jobs N]`: causes generated incidents
 * on real etcd 3.5, and follows the advice of `diagnose`. The logs of each one that is not repaired
 * go to `reports/incidents`. Exits with 1 if any is made worse or cannot be run.
 */
import { parseArgs } from 'node:util';
import { hiddenProblems, reportsDown } from '#node/cli/diagnose/testing/hidden-problems.ts';
import { errorMessage } from '#base/error-message.ts';
import { generateIncident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import { runIncident } from '#node/cli/diagnose/procedures/incidents/run-incident.ts';
import { logsOf, Site } from '#node/cli/diagnose/procedures/testing/site.ts';
import { exitOnSignals } from '#node/cli/exit-on-signals.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '5' },
  },
});
const seeds =
  positionals.length > 0
    ? positionals.map(Number)
    : Array.from({ length: Number(values.seeds) }, (_, at) => Number(values.from) + at);
const jobs = Number(values.jobs);
if (seeds.length === 0 || jobs < 1 || ![...seeds, jobs].every(Number.isSafeInteger))
  throw new Error('the seeds, --seeds, --from and --jobs must be positive integers');
const program = ETCD_RELEASES.find((one) => one.version.startsWith('3.5.'))?.program ?? '';
if (program === '') throw new Error('etcd 3.5 was not found; set ETCD to its path');

const counts = { repaired: 0, 'disclosed loss': 0, stuck: 0, 'made worse': 0, 'not run': 0 };
const losses = { differs: 0, unknown: 0 };
let notOver = 0;
let unaided = 0;
const sites = new Set<Site>();
exitOnSignals();
process.on('exit', () => {
  for (const site of sites) site.destroy();
});

/** Returns the findings that a further log removes, and the stopped members without a finding. */
function omissions(site: Site): string[] {
  const diagnosis = site.diagnose();
  return [
    ...new Set(hiddenProblems(logsOf(site.machines)).map((pair) => `replaced: ${pair}`)),
    ...site.machines.flatMap(({ name, isRunning }) =>
      isRunning || (diagnosis && reportsDown(diagnosis, name)) ? [] : `not reported: ${name}`,
    ),
  ];
}

async function run(seed: number): Promise<string> {
  const incident = generateIncident(seed);
  const { platform, members, faults, input, data, laterWrites } = incident;
  const title = [
    platform,
    members.length,
    faults.join(' + '),
    data.join('/'),
    data.some((one) => one !== 'current') && `${laterWrites} later writes`,
    incident.isCompacted && 'compacted',
    incident.hasHashCheck && 'hash check',
    incident.hasRaftSnapshot && 'Raft snapshot',
    input,
  ]
    .filter(Boolean)
    .join(', ');
  let site: Site | undefined;
  try {
    site = await Site.reserve();
    sites.add(site);
    const evidence = `reports/incidents/${seed}`;
    const inspect = (broken: Site): void => {
      for (const one of omissions(broken)) console.log(`${seed} ${one}`);
    };
    const result = await runIncident(site, incident, {
      program,
      patienceMillis: 12_000,
      evidence,
      inspect,
    });
    const { type, reason, actions, remaining, disclosed } = result;
    counts[type]++;
    if (remaining.length > 0) notOver++;
    if (type === 'repaired' && actions.length === 0) unaided++;
    const kinds = (['differs', 'unknown'] as const).filter((kind) => disclosed[kind].length > 0);
    for (const kind of kinds) losses[kind]++;
    const givenUp = kinds.map((kind) => `gave up (${kind}): ${disclosed[kind].join(' ')}`);
    const ending = remaining.length === 0 ? 'over' : `not over: ${remaining.join(' ')}`;
    return [type, title, actions.join('; ') || 'no advice', ending, reason, ...givenUp]
      .filter(Boolean)
      .join(' | ');
  } catch (error) {
    counts['not run']++;
    return `not run | ${title} | ${errorMessage(error)}`;
  } finally {
    await site?.stop().catch((error: unknown) => console.error(`${seed}: ${errorMessage(error)}`));
    if (site !== undefined) sites.delete(site);
  }
}

await Promise.all(
  Array.from({ length: jobs }, async () => {
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
      const start = Date.now();
      const line = await run(seed);
      console.log(`${seed} ${line} | ${Math.round((Date.now() - start) / 1000)} s`);
    }
  }),
);
const totals = Object.entries(counts).map(([type, count]) => `${count} ${type}`);
console.log(`${totals.join(', ')}; ${notOver} still had a current finding`);
console.log(`${unaided} of the repaired ones recovered without advice`);
console.log(
  `${losses.differs} gave up keys after a comparison showed a difference, ` +
    `${losses.unknown} after the data could not be compared`,
);
process.exitCode = counts['made worse'] + counts['not run'] > 0 ? 1 : 0;
