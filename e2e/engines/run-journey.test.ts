import { expect, test } from '@playwright/test';
import type { JourneyReport } from './journey-server.ts';
import { runJourney } from './run-journey.ts';

const PUT: JourneyReport = { type: 'step', name: 'put' };

/** The reports that each kind of launch posts. */
const REPORTS = {
  pass: [PUT, { type: 'done' }],
  fail: [PUT, { type: 'failed', message: 'waited for a leader' }],
  hang: [PUT],
  crash: [PUT],
  blank: [],
} satisfies Record<string, JourneyReport[]>;

const CRASHED = 'crashed after the step "put"';

const CASES: { launches: (keyof typeof REPORTS)[]; result: string; notices: string[] }[] = [
  { launches: ['pass'], result: 'passed', notices: [] },
  { launches: ['fail'], result: 'waited for a leader', notices: [] },
  { launches: ['hang'], result: 'The page stopped responding after the step "put".', notices: [] },
  { launches: ['crash', 'pass'], result: 'passed', notices: [CRASHED] },
  { launches: ['crash', 'fail'], result: 'waited for a leader', notices: [CRASHED] },
  {
    launches: ['crash', 'blank', 'crash'],
    result: 'The browser crashed again, after the step "put".',
    notices: [CRASHED, 'did not start'],
  },
  {
    launches: ['blank', 'blank', 'blank'],
    result: 'The browser failed to start 3 times.',
    notices: ['did not start', 'did not start'],
  },
];

for (const { launches, result, notices } of CASES) {
  test(`launches that ${launches.join(', ')} end with: ${result}`, async () => {
    let post = (_report: JourneyReport): void => undefined;
    const closed: string[] = [];
    const reasons: string[] = [];
    const ended = await runJourney({
      server: {
        begin: (onReport) => {
          post = onReport;
          return 'about:blank';
        },
      },
      open: async () => {
        // A launch too many passes, which changes the result.
        const launch = launches[closed.length] ?? 'pass';
        for (const report of REPORTS[launch]) post(report);
        return {
          close: async () => void closed.push(launch),
          hasCrashed: () => launch === 'crash',
        };
      },
      log: () => undefined,
      onRelaunch: (reason) => reasons.push(reason),
      // Reports are posted synchronously, so no timer can fire before them.
      limits: { startMillis: 0, stepMillis: 0 },
    }).then(
      () => 'passed',
      (error: Error) => error.message,
    );
    expect({ ended, closed, reasons }).toEqual({
      ended: result,
      closed: launches,
      reasons: notices,
    });
  });
}
