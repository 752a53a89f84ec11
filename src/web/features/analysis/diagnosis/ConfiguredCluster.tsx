/** Summarizes the members that configuration files describe, and offers to simulate them. */

import type { JSX } from 'react';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { OpenClusterButton } from '#web/features/analysis/page/OpenClusterButton.tsx';

export function ConfiguredCluster({ diagnosis }: { readonly diagnosis: Diagnosis }): JSX.Element {
  const { cluster: messages, replace } = useMessages(englishDiagnosis);
  const { playFirst } = useActions();
  const { members, configuredCluster } = diagnosis;
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card">
      <h2>{messages.title(members.length)}</h2>
      <ul className="diagnosis-members">
        {members.map(({ name, peerUrls, clientUrls, flags }, at) => (
          <li key={at}>
            <h3>{name}</h3>
            <dl>
              {[
                [messages.peerUrls, peerUrls.join(' ')],
                [messages.clientUrls, clientUrls.join(' ')],
                [messages.dataDir, flags['data-dir']],
              ].map(
                ([label, value = '']) =>
                  value !== '' && (
                    <div key={label}>
                      <dt className="quiet">{label}</dt>
                      <dd>
                        <code>{value}</code>
                      </dd>
                    </div>
                  ),
              )}
            </dl>
          </li>
        ))}
      </ul>
      {configuredCluster !== undefined && (
        <Row gap={12} lineGap={8} wrap className="tool-actions">
          <OpenClusterButton
            label={messages.open}
            busyText={replace.opening}
            isPrimary
            open={async () => {
              const failure = await playFirst('configuration.play', [configuredCluster]);
              return failure === undefined ? undefined : replace.failed(failure);
            }}
          />
          <p className="quiet">{messages.summary}</p>
        </Row>
      )}
    </Card>
  );
}
