import type { Addon } from './addon.ts';
import { clusterDns } from './cluster-dns/addon.ts';
import { helm } from './helm/addon.ts';
import { ingressRouter } from './ingress-router/addon.ts';
import { logCollector } from './log-collector/addon.ts';

/** The live cluster's add-ons, in display order. */
export const addons: readonly Addon[] = [clusterDns, ingressRouter, helm, logCollector];
