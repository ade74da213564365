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
 * Settled by kubernetes plugin/pkg/admission/serviceaccount/admission.go.
 */
export function requireAccount({ accounts, hasTokens }: KnownAccounts): AdmissionPlugin {
  return {
    name: 'ServiceAccount',
    handles: ({ operation, resource }) => operation === 'CREATE' && resource.resource === 'pods',
    change({ namespace, object }) {
      const { serviceAccountName: account = 'default', automountServiceAccountToken: isAsked } =
        (object as Pod).spec ?? {};
      const usual = accounts.get(namespace, account)?.automountServiceAccountToken ?? true;
      const isWanted = hasTokens && (isAsked ?? usual);
      if (!isWanted) return object!;
      return { ...mountAccount(object as Pod) };
    },
    check({ resource, name, namespace, object }) {
      const { serviceAccountName: account = 'default' } = (object as Pod).spec ?? {};
      // Each namespace gets this one, and a Pod can be faster.
      if (account === 'default' || accounts.get(namespace, account)) return;
      const why = `error looking up service account ${namespace}/${account}: serviceaccount "${account}" not found`;
      throw forbidden(resource, name, why);
    },
  };
}
