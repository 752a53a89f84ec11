import { expect, it } from 'vitest';
import { english } from '#i18n/en/page.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import { longEventText, shortEventText } from '#web/shared/text/event-text.ts';

const answered = { type: 'answered', client: 'you', label: '', error: 'timed out', revision: 0 };

it.each([
  [{ type: 'request', client: 'you', label: '' }, 'etcd-1 received a request from you'],
  [
    { type: 'forwarded', to: 'etcd-2', label: '' },
    'etcd-1 is not the leader, so it forwarded a request to etcd-2',
  ],
  [{ ...answered, ok: true }, 'Your request succeeded'],
  [
    { ...answered, ok: true, label: 'lock m', mayStillFail: true },
    'etcd-1 responded to a call from your lock m',
  ],
  [{ ...answered, ok: false }, 'etcd-1 could not complete your request: timed out'],
] as [FeedEvent, string][])('leaves no gap for a request without a label: %j', (fact, text) => {
  const item = { id: 1, cause: 0, seq: 1, at: 0, member: 'etcd-1', term: 2, fact };
  expect(shortEventText(item, english)).toBe(text);
  expect(longEventText(item, english)).not.toContain('  ');
});
