import type { Deployment, DeploymentSpec, PodTemplateSpec, ResourceName } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { refusalOf, writeObject } from '../../../testing/written.ts';

const labels = { app: 'web' };
const metadata = { name: 'web' };
const selector = { matchLabels: labels };
const containers = [{ name: 'nginx', image: 'nginx' }];
const template: PodTemplateSpec = { metadata: { labels }, spec: { containers } };

function deploymentOf(spec: Partial<DeploymentSpec> = {}): Deployment {
  return { metadata, spec: { selector, template, ...spec } };
}

describe('a workload', () => {
  it('gets what its author left out, in the template too', () => {
    expect(writeObject('deployments', deploymentOf()).spec).toMatchObject({
      replicas: 1,
      revisionHistoryLimit: 10,
      progressDeadlineSeconds: 600,
      strategy: { rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
      template: {
        spec: { restartPolicy: 'Always', containers: [{ imagePullPolicy: 'Always' }] },
      },
    });
  });

  const ending = { ...template, spec: { containers, restartPolicy: 'Never' } };
  const jobTemplate = { spec: { template: ending } };
  it.each<[ResourceName, object]>([
    ['deployments', { selector, template }],
    ['deployments', { selector, template, strategy: { type: 'Recreate' } }],
    ['replicasets', { selector, template }],
    ['daemonsets', { selector, template }],
    ['statefulsets', { selector, template, serviceName: 'web' }],
    ['jobs', { template: ending }],
    ['cronjobs', { schedule: '*/5 1-3 * jan mon-fri', jobTemplate }],
  ])('stays as it is when it is written again: %s', (resource, spec) => {
    const once = writeObject(resource, { metadata: { ...metadata, uid: 'uid-1' }, spec } as object);
    expect(writeObject(resource, once, once)).toEqual(once);
  });

  it('a Job without labels has those of its Pods', () => {
    const job = (own: object) =>
      writeObject('jobs', { metadata: { name: 'pi', ...own }, spec: { template: ending } });
    expect(job({}).metadata?.labels).toMatchObject({ app: 'web', 'job-name': 'pi' });
    expect(job({ labels: { own: 'yes' } }).metadata?.labels).toEqual({ own: 'yes' });
  });

  // The texts are those of kubernetes pkg/apis/apps/validation/validation.go.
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
      { template: ending },
    ],
  ])('is refused: %s', (why, spec) => {
    expect(refusalOf('deployments', deploymentOf(spec))).toBe(why);
  });

  it('without a selector has Pods that it does not select, and both are told', () => {
    expect(refusalOf('deployments', { metadata, spec: { template } as never })).toContain(
      'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    );
  });

  it('names everything that is missing', () => {
    expect(refusalOf('deployments', { metadata, spec: {} } as Deployment)).toBe(
      '[spec.selector: Required value, spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`, spec.template.spec.containers: Required value]',
    );
  });

  it('keeps its selector for ever', () => {
    const other = { app: 'db' };
    const spec = {
      selector: { matchLabels: other },
      template: { ...template, metadata: { labels: other } },
    };
    expect(
      refusalOf('deployments', deploymentOf(spec), writeObject('deployments', deploymentOf())),
    ).toBe('spec.selector: Invalid value: {"matchLabels":{"app":"db"}}: field is immutable');
  });

  it('of Pods that end must say what follows a failure', () => {
    expect(refusalOf('jobs', { metadata, spec: { template } })).toBe(
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    );
  });

  it.each(['', '* * * *', '61 * * * *', '* * * * 1-0', '*/0 * * * *'])(
    'is not run at the time %j, which is none',
    (schedule) => {
      expect(refusalOf('cronjobs', { metadata, spec: { schedule, jobTemplate } })).toMatch(
        /^spec.schedule: /,
      );
    },
  );
});
