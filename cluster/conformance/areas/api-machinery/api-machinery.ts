import type { ConformanceArea } from '../../conformance-check.ts';
import { admissionPolicyChecks } from './admission-policies.ts';
import { chunkingChecks } from './chunking.ts';
import { conversionChecks } from './custom-resources/conversion.ts';
import { crdChecks } from './custom-resources/crd-checks.ts';
import { publishedSchemaChecks } from './custom-resources/published-schemas.ts';
import { discoveryChecks } from './discovery.ts';
import { fieldValidationChecks } from './field-validation.ts';
import { flowControlChecks } from './flow-control.ts';
import { garbageCollectorChecks } from './garbage-collector.ts';
import { namespaceChecks } from './namespaces.ts';
import { quotaCountChecks } from './quota-counts.ts';
import { resourceQuotaChecks } from './resource-quotas.ts';
import { serverResponseChecks } from './server-responses.ts';
import { watcherChecks } from './watchers.ts';
import { webhookConfigurationChecks } from './webhooks/configurations.ts';
import { denyingWebhookChecks } from './webhooks/deny.ts';
import { mutatingWebhookChecks } from './webhooks/mutate.ts';

export const apiMachinery: ConformanceArea = {
  name: 'sig-api-machinery',
  checks: [
    ...denyingWebhookChecks,
    ...mutatingWebhookChecks,
    ...webhookConfigurationChecks,
    ...serverResponseChecks,
    ...chunkingChecks,
    ...conversionChecks,
    ...crdChecks,
    ...discoveryChecks,
    ...fieldValidationChecks,
    ...flowControlChecks,
    ...garbageCollectorChecks,
    ...namespaceChecks,
    ...admissionPolicyChecks,
    ...publishedSchemaChecks,
    ...quotaCountChecks,
    ...resourceQuotaChecks,
    ...watcherChecks,
  ],
  leftOut: [
    {
      test: 'Aggregator Should be able to support the 1.17 Sample API Server using the current Aggregator',
      why: 'It runs a real container image that contains an apiserver and etcd.',
      never: true,
    },
  ],
};
