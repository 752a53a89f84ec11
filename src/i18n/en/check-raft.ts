/** The text of check-raft's report, apart from the explanations that it shares with the page. */

import type { TimerDrift } from '#analysis/build-raft/explain/timer-drift.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishCheckRaft = defineNamespace('check-raft', {
  colon: ': ',
  step: (step: number) => `Step ${step}`,
  runs: (runs: string) => `${runs} runs`,
  shrinking: 'Found a failure. Shrinking the run…',
  passed: (step: number, runs: number) =>
    `Passed ${step === 1 ? 'step 1' : `steps 1 to ${step}`}: no failure in ${runs} runs.`,
  failed: (step: number, test: string, seed: number) =>
    `Failed step ${step}: ${test} (seed ${seed})`,
  cannotLoad: 'Cannot load the solution',
  line: (line: number) => `line ${line}`,
  event: (id: number) => `event ${id}`,
  hint: 'Hint',
  unrepeatable:
    'Your code answered the same calls differently when the run was repeated, so the run could ' +
    'not be shrunk. Keep everything in state, and take all random numbers from ctx.random.',
  variables: (names: string) =>
    `Handlers changed these top-level variables, which all members share: ${names}.`,
  run: (events: number, before: number) =>
    events < before ? `The run (${events} events, shrunk from ${before})` : 'The run',
  omitted: (events: number) => `${events} events are not shown. Each gap is marked with …`,
  stderr: 'Standard error',
  rerun: 'To repeat this failure, run',
  summary: (passed: number, all: number) => `${passed} of ${all} solutions passed.`,
  starts: (member: string) => `${member} starts`,
  crashes: (member: string) => `${member} crashes`,
  timer: (member: string, name: string) => `${member}'s timer ${name} expires`,
  drift: ({ member, clock, setMs, elapsedMs }: TimerDrift) =>
    `(set to ${setMs} ms, expired after ${elapsedMs} ms: the test ran ${member}'s clock ${clock}; ` +
    'other timers may also be early or late)',
  receives: (receiver: string, what: string, from: string) =>
    `${receiver} receives ${what} from ${from}`,
  begins: (client: string, request: string) => `${client} begins ${request}`,
  sends: (what: string, to: string) => `sends ${what} to ${to}`,
  applies: (indexes: string) => `applies ${indexes}`,
});
