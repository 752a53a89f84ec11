/** Shows a diagnosis: its causes, their consequences, the configured members and the timeline. */

import type { JSX } from 'react';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import { timelineFailures } from '#analysis/findings/report/lines.ts';
import { hasUnplannedEvents } from '#analysis/findings/report/unplanned-events.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Command } from '#web/features/analysis/diagnosis/Command.tsx';
import { ConfiguredCluster } from '#web/features/analysis/diagnosis/ConfiguredCluster.tsx';
import { CopyReport } from '#web/features/analysis/diagnosis/CopyReport.tsx';
import { CauseCard, ConsequenceCard } from '#web/features/analysis/diagnosis/FindingCard.tsx';
import { STATUS_COMMAND } from '#web/features/analysis/diagnosis/Introduction.tsx';
import { IncidentReport } from '#web/features/analysis/incident/IncidentReport.tsx';
import '#web/features/analysis/page/analyze.css';
import '#web/features/analysis/diagnosis/diagnosis.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface FindingsProps {
  readonly diagnosis: Diagnosis;
}

/** Says what the absence of findings does and does not show. */
function NoFindings({ diagnosis }: FindingsProps): JSX.Element {
  const { healthy } = useMessages(englishDiagnosis);
  const files = diagnosis.files.filter(({ kinds }) => kinds.length > 0);
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  const notUnderstood = files.reduce((sum, file) => sum + file.notUnderstood, 0);
  const withoutLog = diagnosis.members.filter(({ hasLog }) => !hasLog).map(({ name }) => name);
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card finding finding-none">
      <h2>{healthy.title}</h2>
      <p className="finding-what">{healthy.summary(lines)}</p>
      {files.some(({ finalStop }) => finalStop !== undefined) && (
        <Card as="p" padding="compact" tone="warning">
          {healthy.stopped}
        </Card>
      )}
      {hasUnplannedEvents(diagnosis) && <p>{healthy.seeTimeline}</p>}
      {withoutLog.length > 0 && <p>{healthy.missingLogs(withoutLog)}</p>}
      {notUnderstood > 0 && <p>{healthy.notUnderstood(notUnderstood)}</p>}
      <p>{healthy.next}</p>
      <Command line={STATUS_COMMAND} />
      <Row gap={12} lineGap={8} wrap className="tool-actions">
        <CopyReport diagnosis={diagnosis} />
      </Row>
    </Card>
  );
}

/** States the failures that only the timeline shows. */
function TimelineFailures({
  diagnosis,
  failures,
}: FindingsProps & { readonly failures: readonly string[] }): JSX.Element {
  const { failure } = useMessages(englishDiagnosis);
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card finding finding-first">
      <h2>{failure.title}</h2>
      {failures.map((text, at) => (
        <p key={at} className="finding-what">
          {text}
        </p>
      ))}
      <p>{failure.next}</p>
      <Command line={STATUS_COMMAND} />
      {diagnosis.findings.length === 0 && (
        <Row gap={12} lineGap={8} wrap className="tool-actions">
          <CopyReport diagnosis={diagnosis} />
        </Row>
      )}
    </Card>
  );
}

export function Findings({ diagnosis }: FindingsProps): JSX.Element {
  const failures = timelineFailures(diagnosis, useMessages(englishReport));
  const { findings, files, members, timeline } = diagnosis;
  const causes = findings.filter(({ role }, at) => at === 0 || role === 'cause');
  const consequences = findings.filter((finding) => !causes.includes(finding));
  const isConfigured = members.length > 0 && files.some(({ kinds }) => kinds.includes('config'));
  return (
    <>
      {failures.length > 0 && <TimelineFailures diagnosis={diagnosis} failures={failures} />}
      {findings.length + failures.length === 0 && <NoFindings diagnosis={diagnosis} />}
      {causes.map((finding, at) => (
        <CauseCard key={at} finding={finding} diagnosis={diagnosis} />
      ))}
      {consequences.map((finding, at) => (
        <ConsequenceCard key={at} finding={finding} diagnosis={diagnosis} />
      ))}
      {isConfigured && <ConfiguredCluster diagnosis={diagnosis} />}
      {timeline !== undefined && timeline.incident.events.length > 0 && (
        <IncidentReport incident={timeline.incident} quotes={timeline.quotes} />
      )}
    </>
  );
}
