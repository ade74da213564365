import type { Addon } from './addon.ts';
import { clusterDns } from './cluster-dns/addon.ts';
import { helm } from './helm/addon.ts';
import { ingressRouter } from './ingress-router/addon.ts';
import { logCollector } from './log-collector/addon.ts';

/** All that a live cluster has, in the order in which people are told of them. */
export const addons: readonly Addon[] = [clusterDns, ingressRouter, helm, logCollector];
