import type { Pod, Volume, VolumeMount } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { rejectionOf, simulateWrite } from '../../../testing/simulate-write.ts';

function createPod(volume: Omit<Volume, 'name'>, mount?: Partial<VolumeMount>): Pod {
  const volumeMounts = mount ? [{ name: 'v', mountPath: '/data', ...mount }] : [];
  const containers = [{ name: 'a', image: 'nginx', volumeMounts }];
  return { metadata: { name: 'web' }, spec: { containers, volumes: [{ name: 'v', ...volume }] } };
}

const items = (path: string) => [{ key: 'a', path }];
const downwardItems = (path: string) => [{ path, fieldRef: { fieldPath: 'metadata.name' } }];
const backstepError = '"../a": must not contain \'..\'';

describe('rejects a path that escapes its volume', () => {
  // The messages come from kubernetes pkg/apis/core/validation/validation.go, which omits some list
  // indexes.
  it.each<[string, Pod]>([
    [
      'spec.containers[0].volumeMounts.subPath: Invalid value: "a/../..": must not contain \'..\'',
      createPod({ emptyDir: {} }, { subPath: 'a/../..' }),
    ],
    [
      'spec.containers[0].volumeMounts.subPathExpr: Invalid value: "..": must not contain \'..\'',
      createPod({ emptyDir: {} }, { subPathExpr: '..' }),
    ],
    [
      'spec.containers[0].volumeMounts.subPathExpr: Invalid value: "/$(A)": must be a relative path',
      createPod({ emptyDir: {} }, { subPathExpr: '/$(A)' }),
    ],
    [
      'spec.containers[0].volumeMounts[0].subPathExpr: Invalid value: "b": subPathExpr and subPath are mutually exclusive',
      createPod({ emptyDir: {} }, { subPath: 'a', subPathExpr: 'b' }),
    ],
    [
      `spec.volumes[0].configMap.items[0].path: Invalid value: ${backstepError}`,
      createPod({ configMap: { name: 'c', items: items('../a') } }),
    ],
    [
      'spec.volumes[0].secret.items[0].path: Invalid value: "/etc/a": must be a relative path',
      createPod({ secret: { secretName: 's', items: items('/etc/a') } }),
    ],
    [
      'spec.volumes[0].secret.items[0].path: Invalid value: "..data": must not start with \'..\'',
      createPod({ secret: { secretName: 's', items: items('..data') } }),
    ],
    [
      `spec.volumes[0].downwardAPI.path: Invalid value: ${backstepError}`,
      createPod({ downwardAPI: { items: downwardItems('../a') } }),
    ],
    [
      `spec.volumes[0].projected.sources[0].configMap.items[0].path: Invalid value: ${backstepError}`,
      createPod({ projected: { sources: [{ configMap: { name: 'c', items: items('../a') } }] } }),
    ],
    [
      `spec.volumes[0].projected.sources[0].downwardAPI.path: Invalid value: ${backstepError}`,
      createPod({ projected: { sources: [{ downwardAPI: { items: downwardItems('../a') } }] } }),
    ],
    [
      `spec.volumes[0].projected.path: Invalid value: ${backstepError}`,
      createPod({ projected: { sources: [{ serviceAccountToken: { path: '../a' } }] } }),
    ],
    [
      `spec.volumes[0].hostPath.path: Invalid value: "/a/../b": must not contain '..'`,
      createPod({ hostPath: { path: '/a/../b' } }),
    ],
  ])('%s', (message, pod) => {
    expect(rejectionOf('pods', pod)).toBe(message);
    const spec = { selector: { matchLabels: { a: 'b' } }, template: { ...pod } };
    const template = { metadata: { labels: { a: 'b' } }, spec: pod.spec! };
    const deployment = { metadata: { name: 'web' }, spec: { ...spec, template } };
    expect(rejectionOf('deployments', deployment)).toBe(
      message.replace('spec.', 'spec.template.spec.'),
    );
  });

  it('rejects a PersistentVolume whose hostPath contains ".."', () => {
    const spec = { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } };
    const volume = { metadata: { name: 'v' }, spec: { ...spec, hostPath: { path: '/a/..' } } };
    expect(rejectionOf('persistentvolumes', volume)).toBe(
      'spec.hostPath.path: Invalid value: "/a/..": must not contain \'..\'',
    );
  });
});

it('rejects two files with the same path in one volume', () => {
  const sources = ['a', 'b'].map((name) => ({ configMap: { name, items: items('x') } }));
  expect(rejectionOf('pods', createPod({ projected: { sources } }))).toBe(
    'spec.volumes[0].projected: Invalid value: "b": conflicting duplicate paths',
  );
});

it('accepts paths that contain dots but stay inside the volume', () => {
  const mount = { subPath: 'a..b/...' };
  expect(rejectionOf('pods', createPod({ emptyDir: {} }, mount))).toBe('taken');
  const nested = { configMap: { name: 'c', items: items('a/..b/c') } };
  expect(rejectionOf('pods', createPod(nested))).toBe('taken');
});

it('allows updates to a Pod that predates these rules, unless they add new errors', () => {
  const old = simulateWrite('pods', createPod({ emptyDir: {} }));
  const [container] = old.spec!.containers;
  const withSubPathExpr = (subPathExpr: string): Pod => {
    const volumeMounts = [{ name: 'v', mountPath: '/data', subPathExpr }];
    return { ...old, spec: { ...old.spec!, containers: [{ ...container!, volumeMounts }] } };
  };
  const before = withSubPathExpr('..');
  expect(rejectionOf('pods', { ...before, status: { phase: 'Failed' } }, before)).toBe('taken');
  expect(rejectionOf('pods', withSubPathExpr('../..'), before)).toContain("must not contain '..'");
});
