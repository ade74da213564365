/**
 * The attributes of a request, parsed from its method and URL. Strings that don't apply are ''.
 * Upstream: apiserver pkg/endpoints/request/requestinfo.go.
 */
export interface RequestInfo {
  /** False for non-resource paths, such as `/healthz`, `/api` and `/apis/apps`. Only `path` and `verb` apply to those. */
  isResourceRequest: boolean;
  /** The URL's path, without the query. */
  path: string;
  /** get, list, watch, create, update, patch, delete or deletecollection. For other paths, the lowercase HTTP method. */
  verb: string;
  /** `api` for the core group, and `apis` for all others. */
  apiPrefix: string;
  /** '' for the core group. */
  apiGroup: string;
  apiVersion: string;
  /** '' for cluster-scoped resources and for all namespaces. */
  namespace: string;
  resource: string;
  /** Such as `status`, `log` or `scale`, or '' for the resource itself. */
  subresource: string;
  /**
   * '' if the URL names no object, as in list, watch, deletecollection and create. However, a create on a subresource
   * (`pods/exec`) has its object's name, and a list or watch takes `metadata.name=` from its field selector.
   */
  name: string;
}

/** The user making a request. Upstream: apiserver pkg/authentication/user/user.go. */
export interface User {
  name: string;
  /** '' if the authenticator doesn't provide one. */
  uid: string;
  groups: string[];
  extra: Record<string, string[]>;
}

/** The input to an authorizer: who wants to do what. */
export interface RequestAttributes extends RequestInfo {
  user: User;
}

/** An authorizer's decision. `reason` is human-readable and may be ''. */
export interface Decision {
  allowed: boolean;
  reason: string;
}

/** Decides whether a request is allowed. Never throws: if it can't tell, it denies the request and gives the reason. */
export type Authorizer = (attributes: RequestAttributes) => Decision;
