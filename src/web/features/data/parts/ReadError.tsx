import type { JSX } from 'react';
import { englishData, type DataMessages } from '#i18n/en/data.ts';
import { parseMemberError } from '#protocol/data/member-errors.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns a read's error in the page's language. etcd's own errors stay as etcd wrote them. */
export function readErrorText(error: string, { memberErrors }: DataMessages): string {
  const known = parseMemberError(error);
  return known === undefined ? error : memberErrors[known.problem](known.member);
}

export function ReadError({ error }: { readonly error: string }): JSX.Element {
  return <p className="data-error">{readErrorText(error, useMessages(englishData))}</p>;
}
