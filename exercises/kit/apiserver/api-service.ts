import type { KubernetesObject } from '../kubernetes.ts';

/**
 * Registers a version of an API group and the server that handles it.
 * Upstream: kube-aggregator apiregistration/v1, types.go.
 */
export interface APIService extends KubernetesObject {
  spec?: {
    /** The Service that serves this API. If absent, the apiserver serves it itself. */
    service?: { namespace?: string; name?: string; port?: number };
    group?: string;
    version?: string;
    insecureSkipTLSVerify?: boolean;
    /** Base64-encoded PEM. */
    caBundle?: string;
    /** Groups with a higher priority are listed first. */
    groupPriorityMinimum: number;
    /** Versions with a higher priority are listed first within their group. */
    versionPriority: number;
  };
  status?: {
    conditions?: {
      /** The condition type: `Available`. */
      type: string;
      status: string;
      reason?: string;
      message?: string;
      lastTransitionTime?: string;
    }[];
  };
}
