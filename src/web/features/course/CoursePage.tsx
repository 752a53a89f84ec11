import type { JSX } from 'react';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export function CoursePage(): JSX.Element {
  return <PageHeading title={useMessages().navigation.pages.course} summary="" />;
}
