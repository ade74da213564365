import type { AdmissionPlugin, Client } from 'course/kit';
import type { Caches } from '../../manager/caches.ts';
import { objectWarnings } from '../defaults-and-validation/object-warnings.ts';
import { podWarnings } from '../defaults-and-validation/pods/pod-warnings.ts';
import { certificateRequester } from './accounts/certificate-requester.ts';
import { requireAccount } from './accounts/require-account.ts';
import { limitRanger } from './limits/limit-ranger.ts';
import type { ParamSurroundings } from './policies/find-params.ts';
import { policyPlugin } from './policies/policy-plugin.ts';
import { quotaGuard } from './quotas/quota-guard.ts';
import type { DetailedRequest } from './request.ts';
import { podSecurity } from './security/pod-security.ts';
import {
  listMutating,
  listValidating,
  type WebhookSurroundings,
} from './webhooks/webhook-plugins.ts';

/** What the plugins know of the cluster. */
export interface PluginSurroundings
  extends Pick<
      WebhookSurroundings,
      'calls' | 'newUid' | 'warn' | 'book' | 'guards' | 'catalog' | 'timeWebhook'
    >,
    Pick<ParamSurroundings, 'findKind'> {
  readonly caches: Caches;
  /** The registries, without guards. */
  readonly client: () => Client;
  /** Whether Pods are somebody to the apiserver. */
  readonly hasAccounts: boolean;
  /** Whether they get a token to prove it. */
  readonly hasTokens: boolean;
}

/**
 * All plugins, in their order: what is built in, then webhooks, and the quota last, because what is refused costs nothing.
 * Upstream: kubernetes pkg/kubeapiserver/options/plugins.go, AllOrderedPlugins.
 */
export function listPlugins(
  surroundings: PluginSurroundings,
): (request: DetailedRequest) => AdmissionPlugin[] {
  const { caches, client, hasAccounts, hasTokens, ...given } = surroundings;
  const around = {
    ...given,
    namespaces: caches.latest('namespaces'),
    services: caches.of('services'),
    client,
  };
  const [changing, checking] = [
    caches.of('mutatingwebhookconfigurations'),
    caches.of('validatingwebhookconfigurations'),
  ];
  const limits = limitRanger(caches.latest('limitranges'));
  const warnings = [objectWarnings(given.warn), podWarnings(given.warn)];
  const security = podSecurity(around);
  const accounts = hasAccounts
    ? [requireAccount({ accounts: caches.latest('serviceaccounts'), hasTokens })]
    : [];
  const quota = quotaGuard(caches.latest('resourcequotas'), client);
  const bindings = caches.of('validatingadmissionpolicybindings');
  const policies = policyPlugin({
    ...around,
    policies: caches.of('validatingadmissionpolicies'),
    bindings,
  });
  return (request) => {
    const configured = [
      ...listMutating(changing, request, around),
      ...(bindings.list().length > 0 ? [policies] : []),
      ...listValidating(checking, around),
    ];
    if (!request.subresource)
      return [
        limits,
        ...accounts,
        certificateRequester,
        ...warnings,
        security,
        ...configured,
        quota,
      ];
    return request.subresource === 'ephemeralcontainers' ? [security, ...configured] : configured;
  };
}
