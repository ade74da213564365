import { tryOnSharedCluster } from './try-on-shared-cluster.ts';

tryOnSharedCluster('nodes');
