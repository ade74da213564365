import type {
  Authenticator,
  Authorizer,
  ChangeHistory,
  Clock,
  ClusterRole,
  ClusterRoleBinding,
  Credentials,
  EtcdParts,
  KeyValueStore,
  Lister,
  MultiVersionStore,
  ObjectMatcher,
  Random,
  ResourceRegistry,
  ResourceStrategy,
  Role,
  RoleBinding,
  Secret,
  SelectorRequirement,
  StringMap,
  User,
  Watchable,
} from 'course/kit';

/** The exports of the exercise's module that this simulation uses. */
export interface RegistryPart {
  readonly Registry: new (
    strategy: ResourceStrategy,
    options: {
      readonly store: KeyValueStore;
      readonly clock: Clock;
      readonly random: Random;
      readonly newUid: () => string;
      readonly matches: ObjectMatcher;
    },
  ) => ResourceRegistry;
}

/** The exports of apiserver/authentication that this simulation uses. */
export interface AuthenticationPart {
  authenticate(
    authenticators: readonly Authenticator[],
    credentials: Credentials,
    anonymous: boolean,
    now: number,
  ): User;
  authenticateBearer(
    authenticators: readonly Authenticator<string>[],
    credentials: Credentials,
    now: number,
  ): User | undefined;
  authenticateBootstrapToken(
    getSecret: (namespace: string, name: string) => Secret | undefined,
    token: string,
    now: number,
  ): User | undefined;
}

/** The listers that the authorizer reads from. */
export interface RbacListers {
  readonly roles: Lister<Role>;
  readonly clusterRoles: Lister<ClusterRole>;
  readonly roleBindings: Lister<RoleBinding>;
  readonly clusterRoleBindings: Lister<ClusterRoleBinding>;
}

/** The exports of apiserver/rbac-authorizer that this simulation uses. */
export interface RbacPart {
  readonly RbacAuthorizer: new (listers: RbacListers) => { readonly authorize: Authorizer };
}

/** The exports of apiserver/label-selectors that this simulation uses. */
export interface SelectorsPart {
  parseSelector(text: string): SelectorRequirement[];
  matches(requirements: readonly SelectorRequirement[], labels: StringMap | undefined): boolean;
}

/** The modules of the other exercises that the simulation needs, by exercise id. */
export interface OtherParts {
  readonly 'apiserver/authentication': AuthenticationPart;
  readonly 'apiserver/rbac-authorizer': RbacPart;
  readonly 'apiserver/label-selectors': SelectorsPart;
  readonly 'etcd/mvcc-store': { readonly MvccStore: new () => MultiVersionStore };
  readonly 'etcd/watch': { readonly WatchHub: new (history: ChangeHistory) => Watchable };
  readonly 'etcd/txn-cas-cad': Pick<EtcdParts, 'txn'>;
}
