import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { storage } from '#analysis/findings/advice/en/storage.ts';
import { startup } from '#analysis/findings/advice/en/startup.ts';
import { peers } from '#analysis/findings/advice/en/peers.ts';
import { performance } from '#analysis/findings/advice/en/performance.ts';
import { requests } from '#analysis/findings/advice/en/requests.ts';
import { auth } from '#analysis/findings/advice/en/auth.ts';
import { status } from '#analysis/findings/advice/en/status.ts';
import { config } from '#analysis/findings/advice/en/config.ts';
import { procedures } from '#analysis/findings/advice/en/procedures.ts';

export const ENGLISH_ADVICE: AdviceCatalog = {
  rules: {
    ...storage,
    ...startup,
    ...peers,
    ...performance,
    ...requests,
    ...auth,
    ...status,
    ...config,
  },
  procedures,
};
