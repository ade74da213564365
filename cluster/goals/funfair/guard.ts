// The security team's webhook, and the rule that it enforces.
import type { ResourceTypes } from 'course/kit';
import { stringify } from 'yaml';
import { t } from '../../../text/messages.ts';
import { createAuthority } from '../../servers/certificates/authority.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

/** The label that agnhost's webhook rejects. */
const bannedLabel = { 'webhook-e2e-test': 'webhook-disallow' };
const yearMs = 365 * 86_400_000;

type Configuration = ResourceTypes['validatingwebhookconfigurations'];

/**
 * Starts the webhook's server and returns its configuration. A copy goes into a ConfigMap, because
 * deleting the configuration is fair first aid, and the learner then needs it back.
 */
export async function startGuard(security: GoalCluster): Promise<Configuration> {
  const host = 'guard.security.svc';
  const validity = { notBefore: Date.now() - yearMs, notAfter: Date.now() + yearMs };
  const authority = createAuthority('guard-ca', validity);
  const { certificate, key } = authority.issue({ commonName: host, hosts: [host], use: 'server' });
  const stringData = { 'tls.crt': certificate, 'tls.key': key };
  await security.create('secrets', { metadata: { name: 'guard' }, stringData });
  await security.patch('deployments', 'guard', { spec: { replicas: 1 } });
  const configuration = configureWebhook(btoa(authority.certificate));
  const data = { 'webhook.yaml': stringify(configuration, { lineWidth: 0 }) };
  await security.create('configmaps', { metadata: { name: 'guard-manifest' }, data });
  return configuration;
}

function configureWebhook(caBundle: string): Configuration {
  const service = { namespace: 'security', name: 'guard', path: '/pods' };
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'guard' },
    webhooks: [
      {
        name: 'guard.security.example',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        failurePolicy: 'Fail',
        rules: [
          { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] },
        ],
        clientConfig: { service, caBundle },
      },
    ],
  };
}

/** Dry-runs a new Pod in the goal's namespace. Returns the apiserver's error, if there is one. */
export async function findRejection(
  cluster: GoalCluster,
  labels: object,
): Promise<string | undefined> {
  const spec = { containers: [{ name: 'tickets', image: 'web:1' }] };
  const result = await cluster.dryRun('pods', { metadata: { name: 'course-trial', labels }, spec });
  return typeof result === 'string' ? result : undefined;
}

/** Returns the errors for two Pods with the banned label, or undefined if either is admitted. */
export async function findBanErrors(cluster: GoalCluster): Promise<string[] | undefined> {
  const errors = await Promise.all(
    [{}, { app: 'tickets' }].map((labels) => findRejection(cluster, { ...labels, ...bannedLabel })),
  );
  return errors.every((error) => error !== undefined) ? errors : undefined;
}

/** Checks that banned Pods are rejected because of the rule, and not because a webhook is down. */
export async function checkRule(cluster: GoalCluster): Promise<string | undefined> {
  const errors = await findBanErrors(cluster);
  if (!errors)
    return t(
      "The security rule isn't enforced: `funfair` admits a Pod with the banned label. If you need the original configuration, it's in the ConfigMap `guard-manifest` in `security`.",
    );
  const reason =
    errors.find((error) => error.includes('failed calling webhook')) ??
    (await findRejection(cluster, { app: 'tickets' }));
  return reason && t("The security rule isn't working properly: {reason}", { reason });
}
