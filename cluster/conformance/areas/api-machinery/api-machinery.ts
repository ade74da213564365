import type { ConformanceArea } from '../../conformance-check.ts';
import { answerChecks } from './answers.ts';
import { chunkChecks } from './chunks.ts';
import { conversionChecks } from './custom-resources/conversion.ts';
import { definitionChecks } from './custom-resources/definition-checks.ts';
import { publishedSchemaChecks } from './custom-resources/published-schemas.ts';
import { discoveryChecks } from './discovery.ts';
import { fieldValidationChecks } from './field-validation.ts';
import { flowControlChecks } from './flow-control.ts';
import { garbageCollectorChecks } from './garbage-collector.ts';
import { namespaceChecks } from './namespaces.ts';
import { policyChecks } from './policies.ts';
import { quotaCountChecks } from './quota-counts.ts';
import { resourceQuotaChecks } from './resource-quotas.ts';
import { watcherChecks } from './watchers.ts';
import { configurationChecks } from './webhooks/configurations.ts';
import { denyingChecks } from './webhooks/deny.ts';
import { mutatingChecks } from './webhooks/mutate.ts';

export const apiMachinery: ConformanceArea = {
  name: 'sig-api-machinery',
  checks: [
    ...denyingChecks,
    ...mutatingChecks,
    ...configurationChecks,
    ...answerChecks,
    ...chunkChecks,
    ...conversionChecks,
    ...definitionChecks,
    ...discoveryChecks,
    ...fieldValidationChecks,
    ...flowControlChecks,
    ...garbageCollectorChecks,
    ...namespaceChecks,
    ...policyChecks,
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
