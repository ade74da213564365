import {
  ApiError,
  apiResources,
  type FieldError,
  fieldErrorText,
  type ObjectMatcher,
  type ResourceStrategy,
  type Unstructured,
} from 'course/kit';
import { joinClauses, t } from '#simulation';
import type { SelectorsPart } from './parts.ts';
import { formatReplicas } from './request.ts';
import { passStage, type StageResult } from './stages.ts';

const maxReplicas = 10;

/**
 * Creates the simulation's strategy for Deployments. Each hook that the registry calls reports to
 * `onStage`.
 */
export function createDeploymentStrategy(onStage: (result: StageResult) => void): ResourceStrategy {
  return {
    resource: apiResources.deployments,
    default(object) {
      if (getReplicas(object) !== undefined) {
        onStage(
          passStage(
            'defaulting',
            t('no fields are missing'),
            t('Defaulting: no fields are missing.'),
          ),
        );
        return object;
      }
      const note = t('replicas is missing, so it defaults to 1');
      onStage(passStage('defaulting', note, t('Defaulting: {note}.', { note })));
      return { ...object, spec: { ...(object.spec as object), replicas: 1 } };
    },
    admit(object) {
      const replicas = getReplicas(object) ?? 0;
      if (replicas > maxReplicas) {
        onStage(
          passStage(
            'admission',
            '',
            t("Admission: one of the cluster's webhooks inspects the object."),
          ),
        );
        throw webhookDeniedError(`at most ${maxReplicas} replicas in dev, not ${replicas}`);
      }
      const labels = { ...object.metadata?.labels, env: 'dev' };
      const isNew = object.metadata?.labels?.env !== 'dev';
      const note = isNew ? t('adds the label env=dev') : t('finds the label env=dev already set');
      onStage(passStage('admission', note, t('Admission {note}.', { note })));
      return { ...object, metadata: { ...object.metadata, labels } };
    },
    validate(object) {
      const errors = validateReplicas(object);
      const note = errors.map(fieldErrorText).join(', ') || t('no errors');
      onStage(passStage('validation', note, t('Validation: {note}.', { note })));
      return errors;
    },
  };
}

/** Creates an object matcher from the exercise's label selector functions. */
export function createMatcher({ parseSelector, matches }: SelectorsPart): ObjectMatcher {
  return ({ metadata }, { labelSelector = '' }) =>
    matches(parseSelector(labelSelector), metadata?.labels);
}

/** Formats an object as `tier=front, replicas 3`. */
export function formatSpec(object: Unstructured): string {
  return joinClauses([
    `tier=${object.metadata?.labels?.tier}`,
    formatReplicas(getReplicas(object)),
  ]);
}

function getReplicas({ spec }: Unstructured): number | undefined {
  return (spec as { replicas?: number } | undefined)?.replicas;
}

function validateReplicas(object: Unstructured): FieldError[] {
  const badValue = getReplicas(object) ?? 0;
  if (badValue >= 0) return [];
  const detail = 'must be greater than or equal to 0';
  return [{ type: 'FieldValueInvalid', field: 'spec.replicas', badValue, detail }];
}

/** Creates the error with which the apiserver reports a webhook's denial. */
function webhookDeniedError(reason: string): ApiError {
  const message = `admission webhook "replicas.example.com" denied the request: ${reason}`;
  return new ApiError({ code: 403, reason: 'Forbidden', message });
}
