/** Runs the simulator with one worker per member, as the playground does, but without the UI. */
import { benchLoad } from '#runtime/testing/bench-load.ts';
import { playContract } from '#runtime/testing/async-host-contract.ts';
import { inWorkers } from '#runtime/testing/in-workers.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import type { MemberHost } from '#sim/state/member-host.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { DriverRequest, DriverResponse } from '#sim/hosts/driver-requests.ts';
import { browserEnvironment } from '#runtime/browser/browser-environment.ts';
import type {
  HarnessResponse,
  HarnessRequest,
  HarnessResults,
  HarnessScenarioResult,
} from './requests.ts';

const environment = browserEnvironment(new AbortController().signal);

const createHost = (): MemberHost =>
  inWorkers(
    new WorkerMemberHost(environment),
    () => new Promise((resolve) => environment.after(10, resolve)),
  );

/**
 * Handles a driver request. Members work in parallel within a step, and their results are collected
 * in member order.
 */
async function handleDriverRequest(
  demand: DriverRequest,
  host: MemberHost,
): Promise<DriverResponse> {
  switch (demand.type) {
    case 'reset':
      await host.dispose();
      return { type: 'reset' };
    case 'work':
      return {
        type: 'results',
        results: await Promise.all(demand.instant.work.map((work) => host.perform(work))),
      };
    case 'ask':
      return {
        type: 'answers',
        answers: await Promise.all(
          demand.questions.map(({ actor, inspection }) => host.inspect(actor, inspection)),
        ),
      };
    case 'pass':
      return { type: 'passed', come: true };
    case 'played':
    case 'line':
      return { type: demand.type };
  }
}

async function playFile(text: string): Promise<HarnessScenarioResult> {
  const host = createHost();
  let output = '';
  const steps = playScenario({
    text,
    programs: LOAD_PROGRAMS,
    print: (line) => (output += line),
    output: (_process, _stderr, data) => (output += fromUtf8(data)),
  });
  let next = steps.next();
  while (next.done !== true) next = steps.next(await handleDriverRequest(next.value, host));
  const { sim, failure } = next.value;
  await host.dispose();
  return {
    hash: sim.traceHash().hash,
    output,
    failure:
      failure === undefined ? undefined : `${failure.line}: ${failure.text}: ${failure.message}`,
  };
}

async function answer(request: HarnessRequest): Promise<HarnessResults[keyof HarnessResults]> {
  // Member workers start only after the commands have loaded.
  await environment.loadCommands();
  switch (request.type) {
    case 'scenario':
      return playFile(request.text);
    case 'load':
      return benchLoad(
        request.options,
        () => Promise.resolve(request.workers ? createHost() : new WorkerMemberHost(environment)),
        environment.now,
      );
    case 'contract':
      return playContract(() => Promise.resolve(createHost()));
  }
}

onmessage = (event: MessageEvent<HarnessRequest>) => {
  answer(event.data).then(
    (result) => postMessage({ type: 'ok', answer: result } satisfies HarnessResponse),
    (error: unknown) =>
      postMessage({
        type: 'failed',
        message: error instanceof Error ? (error.stack ?? error.message) : String(error),
      } satisfies HarnessResponse),
  );
};
