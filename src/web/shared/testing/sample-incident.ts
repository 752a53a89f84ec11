/** Sample incident with a kill inferred from a single log, a slow disk and a long idle period. */

import type { Incident } from '#analysis/incident/incident.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { utf8 } from '#base/bytes.ts';

const line = (time: string, message: string, fields: object = {}): string =>
  `${JSON.stringify({ level: 'info', ts: `2024-05-06T${time}Z`, caller: 'etcdserver/raft.go:1', msg: message, ...fields })}\n`;

const named = (name: string, id: string): object => ({
  'local-member-id': id,
  'local-member-attributes': `{Name:${name} ClientURLs:[]}`,
});

export const sampleIncident = (): Incident =>
  analyzeAll([
    {
      name: 'db-1.log',
      bytes: utf8(
        line('07:08:01.000', 'a1 switched to configuration voters=(161 178 195)') +
          line(
            '07:08:01.000',
            'published local member to cluster through raft',
            named('db-1', 'a1'),
          ) +
          line('07:08:02.000', 'raft.node: a1 elected leader b2 at term 7') +
          line('07:08:08.000', 'peer became inactive (message send to peer failed)', {
            'peer-id': 'b2',
            error: 'unexpected EOF',
          }) +
          line('07:08:09.000', 'a1 is starting a new election at term 7') +
          line('07:08:09.100', 'a1 became leader at term 8') +
          line('09:30:00.000', 'slow fdatasync', { took: '2s' }) +
          line('09:30:04.000', 'compact tree index'),
      ),
    },
  ]);
