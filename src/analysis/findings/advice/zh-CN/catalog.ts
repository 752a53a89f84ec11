import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { storage } from '#analysis/findings/advice/zh-CN/storage.ts';
import { startup } from '#analysis/findings/advice/zh-CN/startup.ts';
import { peers } from '#analysis/findings/advice/zh-CN/peers.ts';
import { performance } from '#analysis/findings/advice/zh-CN/performance.ts';
import { requests } from '#analysis/findings/advice/zh-CN/requests.ts';
import { auth } from '#analysis/findings/advice/zh-CN/auth.ts';
import { status } from '#analysis/findings/advice/zh-CN/status.ts';
import { config } from '#analysis/findings/advice/zh-CN/config.ts';
import { procedures } from '#analysis/findings/advice/zh-CN/procedures.ts';

export const CHINESE_ADVICE: AdviceCatalog = {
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
