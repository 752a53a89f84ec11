import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { cluster } from '#analysis/findings/advice/en/peers/cluster.ts';
import { network } from '#analysis/findings/advice/en/peers/network.ts';
import { tls } from '#analysis/findings/advice/en/peers/tls.ts';

export const peers: RuleAdvice = { ...tls, ...cluster, ...network };
