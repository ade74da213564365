/** The exercise's module. */
export type RegistryPart = typeof import('#exercise/apiserver/registry');
export type AuthenticationPart = typeof import('#exercise/apiserver/authentication');
export type RbacPart = typeof import('#exercise/apiserver/rbac-authorizer');
export type SelectorsPart = typeof import('#exercise/apiserver/label-selectors');

/** The modules of the other exercises that the simulation needs, by exercise id. */
export interface OtherParts {
  readonly 'apiserver/authentication': AuthenticationPart;
  readonly 'apiserver/rbac-authorizer': RbacPart;
  readonly 'apiserver/label-selectors': SelectorsPart;
  readonly 'etcd/mvcc-store': typeof import('#exercise/etcd/mvcc-store');
  readonly 'etcd/watch': typeof import('#exercise/etcd/watch');
  readonly 'etcd/txn-cas-cad': typeof import('#exercise/etcd/txn-cas-cad');
}
