import type { Deployment, PodTemplateSpec } from 'course/kit';
import { t } from '#simulation';
import { nextRollingUpdateValues, nextSize } from './choices.ts';

type Spec = NonNullable<Deployment['spec']>;

/** A change to the Deployment's spec, and its narration. */
export interface SpecChange {
  readonly description: string;
  change(spec: Spec): void;
}

/** Returns the change for a choice that sets a number, or undefined for other choices. */
export function findNumericChange(id: string, deployment: Deployment): SpecChange | undefined {
  const replicas = nextSize(deployment);
  const { maxSurge, maxUnavailable } = nextRollingUpdateValues(deployment);
  const changes: Record<string, SpecChange> = {
    scale: {
      description: t('rollout::You scale the Deployment to {replicas}.', { replicas }),
      change: (spec) => {
        spec.replicas = replicas;
      },
    },
    surge: {
      description: t('You set maxSurge to {maxSurge}.', { maxSurge }),
      change: ({ strategy }) => {
        strategy!.rollingUpdate!.maxSurge = maxSurge;
      },
    },
    unavailable: {
      description: t('You set maxUnavailable to {maxUnavailable}.', { maxUnavailable }),
      change: ({ strategy }) => {
        strategy!.rollingUpdate!.maxUnavailable = maxUnavailable;
      },
    },
  };
  return changes[id];
}

export function createTemplate(version: string): PodTemplateSpec {
  return {
    metadata: { labels: { app: 'web' } },
    spec: { containers: [{ name: 'web', image: `web:${version}` }] },
  };
}

export function createInitialDeployment(): Deployment {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas: 6,
      progressDeadlineSeconds: 60,
      revisionHistoryLimit: 2,
      selector: { matchLabels: { app: 'web' } },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } },
      template: createTemplate('v1'),
    },
  };
}
