/**
 * Follows a printed procedure as a person would, and changes nothing in it but placeholders. The
 * operator knows its machines, its backup and the last key written before the failure. Everything
 * else comes from the steps.
 */

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import {
  describeFinding,
  requestedProcedure,
  type DescribedProcedure,
} from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { STEPS, type StepId } from '#analysis/findings/procedures/steps.ts';
import { assertDefined } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import type {
  Desk,
  Disclosure,
  Notes,
  Objection,
} from '#node/cli/diagnose/procedures/testing/desk.ts';
import {
  within,
  type Machine,
  type Outcome,
} from '#node/cli/diagnose/procedures/testing/machine.ts';
import { readingOf } from '#node/cli/diagnose/procedures/testing/readings.ts';
import { OLD_KEY, ROOT_PASSWORD, type Site } from '#node/cli/diagnose/procedures/testing/site.ts';

/** Why a procedure ended before its last check had passed. */
export interface Stop extends Objection {
  readonly step: StepId;
}

/** The member's settings, which the operator uses only once a step has shown them. */
const SETTINGS: Readonly<Record<string, (machine: Machine) => string>> = {
  'member-name': ({ name }) => name,
  'member-data-dir': ({ dataDir }) => dataDir,
  'member-wal-dir': ({ walDir }) => walDir,
  'peer-urls': ({ peerUrl }) => peerUrl,
  service: ({ name }) => name,
  unit: () => 'etcd',
};

export const procedureOf = (finding: Finding, id: ProcedureId): DescribedProcedure =>
  describeFinding(finding, englishAdvice).procedures.find((one) => one.id === id) ??
  requestedProcedure(id, finding, englishAdvice);

/** An incident writes the keys that its backup lacks just before the failure. */
const lastKeyOf = ({ acknowledged }: Site): string =>
  `key/${[...acknowledged].findLast((key) => key.endsWith('after-backup')) ?? OLD_KEY}`;

const databasesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /[/.]db$/.test(path))
    .map((path) => join(folder, path));

/** A command had a placeholder whose value the earlier steps did not show. */
class MissingValue extends Error {}

export class Operator {
  private readonly site: Site;
  private readonly patienceMillis: number;
  private readonly known: Readonly<Record<string, string>>;
  /** The commands that have run, with their output. */
  transcript = '';
  /** The IDs of the procedures and steps that have been completed. */
  readonly completed = new Set<ProcedureId | StepId>();
  /** The database files that steps have saved, from oldest to newest. */
  readonly copies: string[] = [];
  readonly disclosures: Disclosure[] = [];
  readonly incompleteWals = new Set<Machine | undefined>();

  /**
   * @param patienceMillis how long to repeat a step that keeps failing
   * @param known values for placeholders, by their names without brackets
   */
  constructor(site: Site, patienceMillis: number, known: Readonly<Record<string, string>> = {}) {
    this.site = site;
    this.patienceMillis = patienceMillis;
    this.known = known;
  }

  /**
   * @param subject the member to repair, unless the steps show which one it is
   * @param repairOther responds to the failure of a second member, when a step asks for that
   */
  async follow(
    finding: Finding,
    id: ProcedureId,
    subject: Machine | undefined,
    repairOther = (): Promise<void> => Promise.resolve(),
  ): Promise<Stop | undefined> {
    const { site, patienceMillis } = this;
    const { intro, steps } = procedureOf(finding, id);
    const notes = intro.map(toPlainText).join(' ');
    const missingFlags = (request: string, { tlsFlags }: Machine): string[] => [
      notes.includes('TLS flags') && !/--cacert|unix:/.test(request) ? tlsFlags : '',
      notes.includes('--user') && !request.includes('unix:') ? site.user : '',
    ];
    const values = new Map(Object.entries({ 'last-key': lastKeyOf(site), ...this.known }));
    const compared = new Map<Machine, Notes>();
    const firstCopy = this.copies.length;
    const shown = { text: '' };
    const state = { subject };
    this.transcript += `\n## ${id} ${subject?.name ?? ''}\n`;
    for (const step of steps) {
      this.transcript += `# ${step.id}\n`;
      const isOnAll = notes.includes(englishAdvice.procedures.notes.everyMember);
      const on = isOnAll ? site.machines : [state.subject ?? site.machine(1)];
      const run = async (
        stepId: StepId,
        own: Readonly<Record<string, string>> = {},
        machine = assertDefined(on[0], 'a machine'),
      ) => {
        const template = steps.find((one) => one.id === stepId)?.command;
        const command = assertDefined(template, `the command of ${stepId}`)
          .replaceAll(' /etc/kubernetes/', ` ${machine.root}/etc/kubernetes/`)
          .replaceAll(/etcdctl(?= (--endpoints=[^&]+))/g, (name, request: string) =>
            [name, ...missingFlags(request, machine)].filter(Boolean).join(' '),
          )
          .replace(/(?<=--endpoints=)\S+/, (printed) => own['endpoints'] ?? printed)
          .replaceAll(/<([a-z-]+)>/g, (_, name: string) => {
            const isAboutOne = isOnAll || state.subject !== undefined;
            const setting = isAboutOne ? SETTINGS[name]?.(machine) : undefined;
            if (setting !== undefined && shown.text.includes(setting)) return setting;
            const value = own[name] ?? values.get(name) ?? this.#valueOf(name, machine);
            if (value === undefined) throw new MissingValue(`no step has shown <${name}>`);
            return value;
          });
        const outcome = await this.#run(command, machine);
        shown.text += outcome.output;
        return outcome;
      };
      const desk: Desk = {
        site,
        state,
        values,
        on,
        copies: this.copies.slice(firstCopy),
        disclosures: this.disclosures,
        incompleteWals: this.incompleteWals,
        notesOn: (machine) => {
          const own = compared.get(machine) ?? {};
          compared.set(machine, own);
          return own;
        },
        run: (machine, own) => run(step.id, own, machine),
        runStep: run,
        insist: async (attempt) => {
          let objection: Objection | undefined;
          await within(patienceMillis, async () => {
            if (objection !== undefined) await site.supervise();
            objection = await attempt();
            return objection === undefined || objection.isFinal === true || undefined;
          });
          return objection;
        },
        repairOther,
      };
      const objection = await this.#take(step.id, desk);
      if (objection !== undefined) {
        this.transcript += `# Stopped: ${objection.reason}\n`;
        if (step.id === 'confirmWholeWal') this.incompleteWals.add(state.subject);
        return { ...objection, step: step.id };
      }
      this.completed.add(step.id);
      // The kubelet takes a while to notice that a manifest is gone.
      if (step.id !== 'stopPod') await Promise.all(on.map((machine) => machine.supervise()));
    }
    this.completed.add(id);
    return undefined;
  }

  async #take(id: StepId, desk: Desk): Promise<Objection | undefined> {
    const earlier = STEPS[id].effect === 'saves' ? databasesIn(this.site.folder) : undefined;
    try {
      return await readingOf(id)(desk);
    } catch (error) {
      if (error instanceof MissingValue) return { reason: error.message };
      throw error;
    } finally {
      if (earlier !== undefined)
        this.copies.push(...databasesIn(this.site.folder).filter((one) => !earlier.includes(one)));
    }
  }

  async #run(command: string, machine: Machine): Promise<Outcome> {
    this.site.assertConfined(command);
    const outcome = await machine.shell(command, `${ROOT_PASSWORD}\n`);
    const time = new Date().toISOString().slice(11, 19);
    this.transcript += `${time} ${machine.name}$ ${command}\n${outcome.output.slice(-3000)}`;
    return outcome;
  }

  /** Returns a value that the operator knows or makes up. */
  #valueOf(name: string, machine: Machine): string | undefined {
    if (name === 'log-file') writeFileSync(join(machine.root, 'etcd.log'), machine.log);
    const { flags } = machine;
    const values: Record<string, string | undefined> = {
      'all-endpoints': this.site.endpoints,
      'initial-cluster': this.site.initialCluster,
      'client-ca-file': flags['trusted-ca-file'],
      'client-cert-file': flags['cert-file'],
      'client-key-file': flags['key-file'],
      'log-file': 'etcd.log',
      'old-key': `key/${OLD_KEY}`,
      'new-peer-url': machine.peerUrl,
      'new-token': `restored-${this.copies.length}`,
    };
    return values[name];
  }
}
