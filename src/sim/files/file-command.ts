/**
 * The `file` command, which implements shell redirections, `rm` and `mkdir` on the simulated file
 * system.
 */

import type { Plan } from '#sim/state/plan.ts';
import { fromBase64 } from '#base/text/base64.ts';
import type { PlainFileRequest } from '#terminal/file-request.ts';
import type { SystemCommand } from '#terminal/sim-command.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { performFileRequest } from '#sim/files/process-files.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';

type FileCommand = Extract<SystemCommand, { readonly type: 'file' }>;

/**
 * Plans a file command. Success is known only when it is applied, so the caller must check then.
 */
export function planFile(core: SimState, command: FileCommand): Plan {
  const request = requestOf(command);
  if (typeof request === 'string') return { type: 'error', message: request };
  return {
    type: 'ok',
    value: (cause) => {
      const answer = performFileRequest(core, request);
      if (answer.type === 'error')
        core.listener.refused?.(nowOf(core), `${command.path}: ${answer.message}`);
      else
        core.events.emit('file-changed', nowOf(core), cause, {
          process: '',
          what: command.action,
          path: command.path,
          bytes: request.type === 'write' ? request.data.length : 0,
        });
    },
  };
}

/** Returns the file request or an error message. */
function requestOf({ action, path, text, base64 }: FileCommand): PlainFileRequest | string {
  switch (action) {
    case 'write':
    case 'append': {
      const data = dataOf(text, base64);
      return data === undefined
        ? `${path}: no base64`
        : { type: 'write', path, data, append: action === 'append' };
    }
    case 'remove':
      return { type: 'remove', path, recursive: true };
    case 'mkdir':
      return { type: 'mkdir', path, parents: true };
    case 'rename':
      return { type: 'rename', path, to: text };
  }
}

function dataOf(text: string, base64: boolean): Bytes | undefined {
  if (!base64) return utf8(text);
  const decoded = fromBase64(text);
  return decoded.type === 'ok' ? decoded.bytes : undefined;
}
