import { EtcdServer } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { ApiWorld } from './simulation/api-world.ts';
import type { OtherParts, RegistryPart } from './simulation/parts.ts';

/**
 * Follows one request at a time through authentication, authorization and the registry into etcd,
 * and from there to the watchers.
 */
export const simulation: Simulation<RegistryPart, OtherParts> = {
  title: msg('One request, many stages'),
  about: msg(
    "Each step moves a request to the next stage, until it's rejected or stored. Change its token, its verb, what it sends, or the sender's role. Which stage stops it, and which watchers' label selectors match? In the picture, ✓ means passed, ✗ rejected, and ↪ retried.",
  ),
  uses: [
    'apiserver/authentication',
    'apiserver/rbac-authorizer',
    'apiserver/label-selectors',
    'etcd/mvcc-store',
    'etcd/watch',
    'etcd/txn-cas-cad',
  ],
  begin(registry, seed, others) {
    const store = new others['etcd/mvcc-store'].MvccStore();
    const watches = new others['etcd/watch'].WatchHub(store);
    const { txn } = others['etcd/txn-cas-cad'];
    return new ApiWorld(registry, others, new EtcdServer({ store, watches, txn }), seed);
  },
};
