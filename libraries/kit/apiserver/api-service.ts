import type { KubernetesObject } from '../kubernetes.ts';

/** An API group version and the server that handles it. Upstream: kube-aggregator apiregistration/v1, types.go. */
export interface APIService extends KubernetesObject {
  spec?: {
    /** The backing Service. If absent, the apiserver handles it. */
    service?: { namespace?: string; name?: string; port?: number };
    group?: string;
    version?: string;
    insecureSkipTLSVerify?: boolean;
    /** Base64-encoded PEM. */
    caBundle?: string;
    /** Groups with a higher priority are listed first. */
    groupPriorityMinimum: number;
    /** Likewise for versions within a group. */
    versionPriority: number;
  };
  status?: {
    conditions?: {
      /** Such as `Available`. */
      type: string;
      status: string;
      reason?: string;
      message?: string;
      lastTransitionTime?: string;
    }[];
  };
}
