import type { AdmissionPlugin, Client } from 'course/kit';
import type { Caches } from '../../manager/caches.ts';
import { objectWarnings } from '../defaults-and-validation/object-warnings.ts';
import { podWarnings } from '../defaults-and-validation/pods/pod-warnings.ts';
import { certificateRequester } from './accounts/certificate-requester.ts';
import { serviceAccountPlugin } from './accounts/service-account-plugin.ts';
import { limitRanger } from './limits/limit-ranger.ts';
import type { ParamContext } from './policies/collect-params.ts';
import { policyPlugin } from './policies/policy-plugin.ts';
import { resourceQuotaPlugin } from './quotas/resource-quota-plugin.ts';
import type { DetailedRequest } from './request.ts';
import { podSecurity } from './security/pod-security.ts';
import {
  listMutatingPlugins,
  listValidatingPlugins,
  type WebhookContext,
} from './webhooks/webhook-plugins.ts';

/** The cluster state and services that admission plugins depend on. */
export interface PluginContext
  extends Pick<
      WebhookContext,
      'calls' | 'newUid' | 'warn' | 'compiler' | 'auth' | 'catalog' | 'timeWebhook'
    >,
    Pick<ParamContext, 'findKind'> {
  readonly caches: Caches;
  /** Returns a client that bypasses authentication and authorization. */
  readonly client: () => Client;
  /** Whether Pods have a ServiceAccount identity in this cluster. */
  readonly hasAccounts: boolean;
  /** Whether Pods get a token for their ServiceAccount. */
  readonly hasTokens: boolean;
}

/**
 * Returns a function that lists the plugins for a request, in order: built-in plugins, then
 * webhooks and policies. Quota runs last, so that rejected requests aren't charged.
 * Upstream: kubernetes pkg/kubeapiserver/options/plugins.go, AllOrderedPlugins.
 */
export function createPluginLister(
  options: PluginContext,
): (request: DetailedRequest) => AdmissionPlugin[] {
  const { caches, client, hasAccounts, hasTokens, ...shared } = options;
  const context = {
    ...shared,
    namespaces: caches.latest('namespaces'),
    services: caches.of('services'),
    client,
  };
  const mutatingConfigs = caches.of('mutatingwebhookconfigurations');
  const validatingConfigs = caches.of('validatingwebhookconfigurations');
  const limits = limitRanger(caches.latest('limitranges'));
  const warnings = [objectWarnings(shared.warn), podWarnings(shared.warn)];
  const security = podSecurity(context);
  const accounts = hasAccounts
    ? [serviceAccountPlugin({ accounts: caches.latest('serviceaccounts'), hasTokens })]
    : [];
  const quota = resourceQuotaPlugin(caches.latest('resourcequotas'), client);
  const bindings = caches.of('validatingadmissionpolicybindings');
  const policies = policyPlugin({
    ...context,
    policies: caches.of('validatingadmissionpolicies'),
    bindings,
  });
  return (request) => {
    const configured = [
      ...listMutatingPlugins(mutatingConfigs, request, context),
      ...(bindings.list().length > 0 ? [policies] : []),
      ...listValidatingPlugins(validatingConfigs, context),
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
    if (request.subresource === 'resize') return [limits, ...configured, quota];
    return request.subresource === 'ephemeralcontainers' ? [security, ...configured] : configured;
  };
}
