import type { Deployment, DeploymentSpec, PodTemplateSpec, ResourceName } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { rejectionOf, simulateWrite } from '../../../testing/simulate-write.ts';

const labels = { app: 'web' };
const metadata = { name: 'web' };
const selector = { matchLabels: labels };
const containers = [{ name: 'nginx', image: 'nginx' }];
const template: PodTemplateSpec = { metadata: { labels }, spec: { containers } };

function createDeployment(spec: Partial<DeploymentSpec> = {}): Deployment {
  return { metadata, spec: { selector, template, ...spec } };
}

describe('workload defaulting and validation', () => {
  it('applies defaults to a Deployment and its Pod template', () => {
    expect(simulateWrite('deployments', createDeployment()).spec).toMatchObject({
      replicas: 1,
      revisionHistoryLimit: 10,
      progressDeadlineSeconds: 600,
      strategy: { rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
      template: {
        spec: { restartPolicy: 'Always', containers: [{ imagePullPolicy: 'Always' }] },
      },
    });
  });

  const runOnceTemplate = { ...template, spec: { containers, restartPolicy: 'Never' } };
  const jobTemplate = { spec: { template: runOnceTemplate } };
  it.each<[ResourceName, object]>([
    ['deployments', { selector, template }],
    ['deployments', { selector, template, strategy: { type: 'Recreate' } }],
    ['replicasets', { selector, template }],
    ['daemonsets', { selector, template }],
    ['statefulsets', { selector, template, serviceName: 'web' }],
    ['jobs', { template: runOnceTemplate }],
    ['cronjobs', { schedule: '*/5 1-3 * jan mon-fri', jobTemplate }],
  ])('leaves %s unchanged when they are written a second time', (resource, spec) => {
    const stored = simulateWrite(resource, {
      metadata: { ...metadata, uid: 'uid-1' },
      spec,
    } as object);
    expect(simulateWrite(resource, stored, stored)).toEqual(stored);
  });

  it("copies the Pod template's labels to a Job that has none", () => {
    const writeJob = (extraMetadata: object) =>
      simulateWrite('jobs', {
        metadata: { name: 'pi', ...extraMetadata },
        spec: { template: runOnceTemplate },
      });
    expect(writeJob({}).metadata?.labels).toMatchObject({ app: 'web', 'job-name': 'pi' });
    expect(writeJob({ labels: { own: 'yes' } }).metadata?.labels).toEqual({ own: 'yes' });
  });

  // The messages come from kubernetes pkg/apis/apps/validation/validation.go.
  it.each<[string, Partial<DeploymentSpec>]>([
    ['spec.replicas: Invalid value: -1: must be greater than or equal to 0', { replicas: -1 }],
    [
      'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
      { selector: { matchLabels: { app: 'db' } } },
    ],
    [
      'spec.selector: Invalid value: {}: empty selector is invalid for deployment',
      { selector: {} },
    ],
    [
      'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0',
      { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 0 } } },
    ],
    [
      'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
      { template: runOnceTemplate },
    ],
  ])('rejects a Deployment with %s', (message, spec) => {
    expect(rejectionOf('deployments', createDeployment(spec))).toBe(message);
  });

  it('reports a label mismatch for a Deployment without a selector', () => {
    expect(rejectionOf('deployments', { metadata, spec: { template } as never })).toContain(
      'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    );
  });

  it('reports every missing field', () => {
    expect(rejectionOf('deployments', { metadata, spec: {} } as Deployment)).toBe(
      '[spec.selector: Required value, spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`, spec.template.spec.containers: Required value]',
    );
  });

  it('rejects a change to the selector', () => {
    const otherLabels = { app: 'db' };
    const spec = {
      selector: { matchLabels: otherLabels },
      template: { ...template, metadata: { labels: otherLabels } },
    };
    expect(
      rejectionOf(
        'deployments',
        createDeployment(spec),
        simulateWrite('deployments', createDeployment()),
      ),
    ).toBe('spec.selector: Invalid value: {"matchLabels":{"app":"db"}}: field is immutable');
  });

  it('requires a restartPolicy for a Job', () => {
    expect(rejectionOf('jobs', { metadata, spec: { template } })).toBe(
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    );
  });

  it.each(['', '* * * *', '61 * * * *', '* * * * 1-0', '*/0 * * * *'])(
    'rejects the invalid CronJob schedule %j',
    (schedule) => {
      expect(rejectionOf('cronjobs', { metadata, spec: { schedule, jobTemplate } })).toMatch(
        /^spec.schedule: /,
      );
    },
  );
});
