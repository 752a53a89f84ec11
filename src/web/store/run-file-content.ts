import { sensitiveContent, type SensitiveKind } from '#base/files/sensitive-content.ts';

type RunFile = { readonly commands: Parameters<typeof sensitiveContent>[0] };

/**
 * Returns the sensitive content on the current branch of a run file written by this page, or of a
 * failure report, which may end with one.
 */
export function sensitiveInRunFile(text: string): readonly SensitiveKind[] {
  const start = text.lastIndexOf('{\n "etcd-playground run"');
  if (start === -1) return [];
  // The controller has just written it.
  return sensitiveContent((JSON.parse(text.slice(start)) as RunFile).commands);
}
