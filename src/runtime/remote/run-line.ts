/**
 * A line of etcdctl, run against a real cluster by the playground's own etcdctl: its calls go
 * through the gateway of the endpoints that were given. It has no shell or files; its only input is
 * a here-document.
 */

import { Code } from '#etcd/api/errors.ts';
import { LeaseService, methodByPath, type Method } from '#etcd/api/rpc.ts';
import { etcdctl } from '#terminal/etcdctl-program.ts';
import { lex } from '#terminal/text/lexer.ts';
import type { CallEvent, ProgramEffect, ProgramEvent, ProgramStep } from '#terminal/program.ts';
import { simTime } from '#base/brand.ts';
import { encodeLossless, fromUtf8, type Bytes } from '#base/bytes.ts';
import { DEFAULT_PROFILE } from '#base/etcd-version.ts';
import type { ChangeOutcome, EtcdctlResponse, EtcdctlQuery } from '#protocol/remote.ts';
import { fromJson, gatewayPathOf, toJson } from '#runtime/remote/call.ts';
import { changeOutcome } from '#runtime/remote/change-outcome.ts';
import { isReadOnlyMethod } from '#etcd/api/read-only.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

/** Maximum output that the page shows, in characters. */
const OUTPUT_MAX = 16 * 1024 * 1024;
const FAILED = 1;
const HERE_DOCUMENT = /^([^\n]*) <<'EOF'\n(.*\n)EOF$/s;

const failure = (text: string): EtcdctlResponse => ({
  printed: [{ stderr: true, text: `${text}\n` }],
  code: FAILED,
  changes: false,
});

/**
 * Runs a command to completion. Unless the user has confirmed it, the command stops before sending
 * any write.
 */
export function runLine(
  reader: RemoteClusterReader,
  { line, agreed }: EtcdctlQuery,
): Promise<EtcdctlResponse> {
  const [, command = line, input = ''] = HERE_DOCUMENT.exec(line) ?? [];
  const read = lex(command);
  if (read.type === 'error') return Promise.resolve(failure(`etcd-playground: ${read.message}`));
  const words = read.tokens.flatMap((token) => (token.type === 'word' ? [token.text] : []));
  if (words.length < read.tokens.length || words[0] !== 'etcdctl')
    return Promise.resolve(
      failure('etcd-playground: only single etcdctl commands can be sent to a real cluster'),
    );
  // Bash would cut the word at the NUL and name a different key.
  if (words.some((word) => word.includes('\0')))
    return Promise.resolve(
      failure(
        'etcd-playground: an argument cannot contain a NUL byte. Use etcdctl txn, which accepts "\\x00".',
      ),
    );
  return new LineRun(reader, agreed).run(words, encodeLossless(input));
}

/** A running command. Mutable. */
class LineRun {
  readonly #reader: RemoteClusterReader;
  readonly #agreed: boolean;
  readonly #began = performance.now();
  readonly #timers = new Map<number, ReturnType<typeof setTimeout>>();
  readonly #open = new Map<number, string>();
  readonly #printed: { stderr: boolean; text: string }[] = [];
  #state: ProgramStep['state'] = null;
  #outcome: ChangeOutcome | undefined;
  #size = 0;
  #isOver = false;
  #end: (answer: EtcdctlResponse) => void = () => undefined;

  constructor(reader: RemoteClusterReader, agreed: boolean) {
    this.#reader = reader;
    this.#agreed = agreed;
  }

  run(argv: readonly string[], input: Bytes): Promise<EtcdctlResponse> {
    return new Promise((resolve) => {
      this.#end = resolve;
      const start = {
        argv,
        env: {},
        now: simTime(0),
        epochMillis: Date.now(),
        columns: 0,
        profile: DEFAULT_PROFILE,
      };
      this.#take(etcdctl.start(start));
      if (input.length > 0) this.#step({ type: 'stdin', data: input });
      this.#step({ type: 'stdin-end' });
    });
  }

  #step(event: ProgramEvent): void {
    if (this.#isOver) return;
    this.#take(
      etcdctl.step(
        this.#state,
        event,
        simTime(Math.round((performance.now() - this.#began) * 1000)),
      ),
    );
  }

  #take({ state, effects }: ProgramStep): void {
    this.#state = state;
    for (const effect of effects) if (!this.#isOver) this.#perform(effect);
  }

  #finish(code: number, changes = false): void {
    this.#isOver = true;
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#end({ printed: this.#printed, code, changes, outcome: this.#outcome });
  }

  #print(stderr: boolean, text: string): void {
    this.#size += text.length;
    if (this.#size <= OUTPUT_MAX) this.#printed.push({ stderr, text });
    else this.#fail('the output is too large for the page');
  }

  #fail(why: string): void {
    this.#printed.push({
      stderr: true,
      text: `etcd-playground: ${why}: use etcdctl in a terminal\n`,
    });
    this.#finish(FAILED);
  }

  #perform(effect: ProgramEffect): void {
    switch (effect.type) {
      case 'stdout':
      case 'stderr':
        return this.#print(effect.type === 'stderr', fromUtf8(effect.data));
      case 'exit':
        return this.#finish(effect.code);
      case 'timer': {
        clearTimeout(this.#timers.get(effect.timer));
        const fire = (): void => this.#step({ type: 'timer', timer: effect.timer });
        this.#timers.set(effect.timer, setTimeout(fire, effect.afterMicros / 1000));
        return;
      }
      case 'cancel-timer':
        return clearTimeout(this.#timers.get(effect.timer));
      case 'open':
        if (!isReadOnlyMethod(effect.method) && !this.#agreed) return this.#finish(FAILED, true);
        this.#open.set(effect.call, effect.endpoint);
        return this.#ask(effect.call, effect.endpoint, effect.method, effect.body);
      case 'send':
        // Only keep-alives send more than one message.
        return this.#ask(
          effect.call,
          this.#open.get(effect.call) ?? '',
          LeaseService.LeaseKeepAlive.path,
          effect.body,
        );
      case 'cancel':
        this.#open.delete(effect.call);
        return;
      case 'half-close':
      case 'take':
        return;
      case 'open-http':
      case 'file':
      case 'spawn':
      case 'child-input':
      case 'child-signal':
        return this.#fail('this page cannot do that to a real cluster');
    }
  }

  #ask(call: number, endpoint: string, path: string, body: Bytes): void {
    const method = methodByPath(path);
    const route = gatewayPathOf(path);
    const isSupported =
      method !== undefined &&
      route !== undefined &&
      (method.kind === 'unary' || path === LeaseService.LeaseKeepAlive.path);
    // Codecs always decode to objects.
    const asked = isSupported
      ? this.#reader.requestAt(
          endpoint,
          route,
          toJson(method, method.request.decode(body) as object),
        )
      : undefined;
    if (method === undefined || asked === undefined) {
      const message = isSupported
        ? `${endpoint} is not one of the configured endpoints`
        : `${path} is not supported on a real cluster`;
      this.#receive(call, { type: 'end', code: Code.Unimplemented, message });
      return;
    }
    const isChange = this.#reader.mayWrite && !isReadOnlyMethod(path);
    const wasUnknown = this.#outcome?.type === 'unknown';
    // The command can time out before the response arrives.
    if (isChange) this.#outcome = { type: 'unknown' };
    void asked.then((answer) => {
      if (isChange) {
        const outcome = changeOutcome(path, answer);
        const isApplied = answer.type === 'ok' && outcome?.type !== 'conflict';
        // A rejected retry says nothing about the attempt before it.
        if (isApplied || !wasUnknown) this.#outcome = outcome;
      }
      if (answer.type === 'trouble') {
        const { kind, detail, code = Code.Unavailable } = answer;
        this.#receive(
          call,
          kind === 'refused' ? { type: 'refused' } : { type: 'end', code, message: detail },
        );
        return;
      }
      for (const message of messagesIn(method, answer.text))
        this.#receive(call, { type: 'message', body: message });
      if (method.kind === 'unary') this.#receive(call, { type: 'end', code: Code.OK, message: '' });
    });
  }

  /** Delivers an event after the current step has ended. */
  #receive(call: number, event: CallEvent): void {
    queueMicrotask(() => {
      if (this.#open.has(call)) this.#step({ type: 'call', call, event });
    });
  }
}

/** Parses a response body. A stream has one message per line, each wrapped in `result`. */
function messagesIn(method: Method, text: string): readonly Bytes[] {
  const texts =
    method.kind === 'unary'
      ? [text]
      : text
          .split('\n')
          .filter((line) => line !== '')
          .map((line) => /^\{"result":(.*)\}$/.exec(line.trim())?.[1] ?? '');
  return texts.flatMap((each) => {
    const read = fromJson(method, each);
    return read === undefined ? [] : [method.response.encode(read).finish()];
  });
}
