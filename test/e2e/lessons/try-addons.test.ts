import { tryOnSharedCluster } from './try-on-shared-cluster.ts';

tryOnSharedCluster('add-ons');
