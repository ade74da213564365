import type { KubernetesObject, LabelSelector } from '../kubernetes.ts';

/**
 * Selects a webhook's requests. `*` matches everything.
 * Upstream: api admissionregistration/v1, types.go (for this whole file).
 */
export interface RuleWithOperations {
  /** Such as `CREATE`, `UPDATE` or `DELETE`. */
  operations?: string[];
  apiGroups?: string[];
  apiVersions?: string[];
  /** Such as `pods` or `pods/status`. */
  resources?: string[];
  /** Defaults to `*`. */
  scope?: 'Cluster' | 'Namespaced' | '*';
}

/** An external program that the apiserver calls before it stores an object. */
export interface Webhook {
  /** A domain name with at least three segments. */
  name: string;
  /** Either a URL or a Service. `caBundle` is base64-encoded PEM, used to verify the webhook's certificate. */
  clientConfig: {
    url?: string;
    service?: { namespace: string; name: string; path?: string; port?: number };
    caBundle?: string;
  };
  rules?: RuleWithOperations[];
  failurePolicy?: string;
  matchPolicy?: string;
  namespaceSelector?: LabelSelector;
  objectSelector?: LabelSelector;
  sideEffects: string;
  /** From 1 to 30. Defaults to 10. */
  timeoutSeconds?: number;
  admissionReviewVersions: string[];
  /** Applies only to mutating webhooks. */
  reinvocationPolicy?: string;
  matchConditions?: { name: string; expression: string }[];
}

/** Webhooks that modify objects. */
export interface MutatingWebhookConfiguration extends KubernetesObject {
  webhooks?: Webhook[];
}

/** Webhooks that validate objects. */
export interface ValidatingWebhookConfiguration extends KubernetesObject {
  webhooks?: Webhook[];
}
