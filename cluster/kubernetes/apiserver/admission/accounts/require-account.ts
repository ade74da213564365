import {
  type AdmissionPlugin,
  forbidden,
  type Lister,
  type Pod,
  type ServiceAccount,
} from 'course/kit';
import { mountAccount } from './mount-account.ts';

/** What a plugin knows of the accounts. */
interface KnownAccounts {
  readonly accounts: Lister<ServiceAccount>;
  /** Whether there are tokens for them. */
  readonly hasTokens: boolean;
}

/**
 * Refuses Pods that want to be somebody who does not exist, and gives the others a token.
 * Upstream: kubernetes plugin/pkg/admission/serviceaccount/admission.go.
 */
export function requireAccount({ accounts, hasTokens }: KnownAccounts): AdmissionPlugin {
  return {
    name: 'ServiceAccount',
    reinvocationPolicy: 'IfNeeded',
    handles: ({ operation, resource }) => operation === 'CREATE' && resource.resource === 'pods',
    change({ resource, name, namespace, object }) {
      const pod = object as Pod;
      const { serviceAccountName = 'default', automountServiceAccountToken: isAsked } =
        pod.spec ?? {};
      const account = accounts.get(namespace, serviceAccountName);
      // Each namespace gets this one, and a Pod can be faster.
      if (!account && serviceAccountName !== 'default') {
        const why = `error looking up service account ${namespace}/${serviceAccountName}: serviceaccount "${serviceAccountName}" not found`;
        throw forbidden(resource, name || (pod.metadata?.generateName ?? ''), why);
      }
      const isWanted = hasTokens && (isAsked ?? account?.automountServiceAccountToken ?? true);
      return { ...addPullSecrets(isWanted ? mountAccount(pod) : pod, account) };
    },
  };
}

/** A Pod that names no Secrets for its images gets those of its account. */
function addPullSecrets(pod: Pod, { imagePullSecrets = [] }: ServiceAccount = {}): Pod {
  if (!pod.spec || pod.spec.imagePullSecrets?.length || imagePullSecrets.length === 0) return pod;
  return { ...pod, spec: { ...pod.spec, imagePullSecrets } };
}
