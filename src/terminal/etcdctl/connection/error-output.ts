import { encodeLossless } from '#base/bytes.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { TRANSPORT_CLOSING } from '#terminal/etcdctl/connection/client.ts';
import { formatGrpcError } from '#terminal/etcdctl/script.ts';
import { helpOutput } from '#terminal/help/help-effects.ts';
import { withLegacyHelp } from '#terminal/help/legacy-help.ts';
import type { ProgramEffect, ProgramStart } from '#terminal/program.ts';

/**
 * Prints to stderr, and words a broken connection as the simulated release does. As with reworded
 * help, the trace must record the original text, so that released runs keep their hashes.
 */
export function errorOutput({ argv, profile }: ProgramStart, text: string): ProgramEffect {
  const worded = text.replace(formatGrpcError(TRANSPORT_CLOSING), () =>
    formatGrpcError({ ...TRANSPORT_CLOSING, message: clientRules(profile).brokenConnectionText }),
  );
  return argv[0] === 'etcdctl' && worded !== text && withLegacyHelp(worded) === text
    ? helpOutput('stderr', worded)
    : { type: 'stderr', data: encodeLossless(text) };
}
