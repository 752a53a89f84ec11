import { useMemo } from 'react';
import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import { courseTerms, type TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns the course's terms in the page's language. */
export function useCourseTerms(): readonly TaughtTerm[] {
  const raft = useMessages(englishRaftTerms);
  const etcd = useMessages(englishEtcdTerms);
  return useMemo(() => courseTerms({ ...raft, ...etcd }), [raft, etcd]);
}
