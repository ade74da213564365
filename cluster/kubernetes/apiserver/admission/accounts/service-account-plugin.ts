import {
  type AdmissionPlugin,
  forbidden,
  type Lister,
  type Pod,
  type ServiceAccount,
} from 'course/kit';
import { mountServiceAccountToken } from './mount-service-account-token.ts';

interface ServiceAccountPluginOptions {
  readonly accounts: Lister<ServiceAccount>;
  /** Whether the cluster issues ServiceAccount tokens. */
  readonly hasTokens: boolean;
}

/**
 * Creates the plugin that rejects Pods whose ServiceAccount doesn't exist, and mounts a token into
 * the others.
 * Upstream: kubernetes plugin/pkg/admission/serviceaccount/admission.go.
 */
export function serviceAccountPlugin({
  accounts,
  hasTokens,
}: ServiceAccountPluginOptions): AdmissionPlugin {
  return {
    name: 'ServiceAccount',
    reinvocationPolicy: 'IfNeeded',
    handles: ({ operation, resource }) => operation === 'CREATE' && resource.resource === 'pods',
    change({ resource, name, namespace, object }) {
      const pod = object as Pod;
      const { serviceAccountName = 'default', automountServiceAccountToken: podAutomount } =
        pod.spec ?? {};
      const account = accounts.get(namespace, serviceAccountName);
      // Every namespace gets a `default` ServiceAccount, but a Pod may be created before it exists.
      if (!account && serviceAccountName !== 'default') {
        const message = `error looking up service account ${namespace}/${serviceAccountName}: serviceaccount "${serviceAccountName}" not found`;
        throw forbidden(resource, name || (pod.metadata?.generateName ?? ''), message);
      }
      const shouldMount =
        hasTokens && (podAutomount ?? account?.automountServiceAccountToken ?? true);
      return { ...addPullSecrets(shouldMount ? mountServiceAccountToken(pod) : pod, account) };
    },
  };
}

/** Copies the ServiceAccount's image pull Secrets to a Pod that has none of its own. */
function addPullSecrets(pod: Pod, { imagePullSecrets = [] }: ServiceAccount = {}): Pod {
  if (!pod.spec || pod.spec.imagePullSecrets?.length || imagePullSecrets.length === 0) return pod;
  return { ...pod, spec: { ...pod.spec, imagePullSecrets } };
}
