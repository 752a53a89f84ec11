/** Visits the site as a class does, on an origin that browsers do not consider secure. */
import { HARNESS_PORT } from './call-harness.ts';

/** The tests' Chromium resolves this name to 127.0.0.1, but trusts only the address itself. */
export const PLAIN_HOST = 'class.test';

/** Options for `test.use`, in a test that has a browser context of its own. */
export const PLAIN_HTTP = { baseURL: `http://${PLAIN_HOST}:${HARNESS_PORT - 1}/etcd-playground/` };
