import type { Pod, Volume, VolumeMount } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { refusalOf, writeObject } from '../../../testing/written.ts';

function podOf(volume: Omit<Volume, 'name'>, mount?: Partial<VolumeMount>): Pod {
  const volumeMounts = mount ? [{ name: 'v', mountPath: '/data', ...mount }] : [];
  const containers = [{ name: 'a', image: 'nginx', volumeMounts }];
  return { metadata: { name: 'web' }, spec: { containers, volumes: [{ name: 'v', ...volume }] } };
}

const items = (path: string) => [{ key: 'a', path }];
const own = (path: string) => [{ path, fieldRef: { fieldPath: 'metadata.name' } }];
const up = '"../a": must not contain \'..\'';

describe('a path that leads out of its volume is refused', () => {
  // The texts are those of kubernetes pkg/apis/core/validation/validation.go, which leave out some places in lists.
  it.each<[string, Pod]>([
    [
      'spec.containers[0].volumeMounts.subPath: Invalid value: "a/../..": must not contain \'..\'',
      podOf({ emptyDir: {} }, { subPath: 'a/../..' }),
    ],
    [
      'spec.containers[0].volumeMounts.subPathExpr: Invalid value: "..": must not contain \'..\'',
      podOf({ emptyDir: {} }, { subPathExpr: '..' }),
    ],
    [
      'spec.containers[0].volumeMounts.subPathExpr: Invalid value: "/$(A)": must be a relative path',
      podOf({ emptyDir: {} }, { subPathExpr: '/$(A)' }),
    ],
    [
      'spec.containers[0].volumeMounts[0].subPathExpr: Invalid value: "b": subPathExpr and subPath are mutually exclusive',
      podOf({ emptyDir: {} }, { subPath: 'a', subPathExpr: 'b' }),
    ],
    [
      `spec.volumes[0].configMap.items[0].path: Invalid value: ${up}`,
      podOf({ configMap: { name: 'c', items: items('../a') } }),
    ],
    [
      'spec.volumes[0].secret.items[0].path: Invalid value: "/etc/a": must be a relative path',
      podOf({ secret: { secretName: 's', items: items('/etc/a') } }),
    ],
    [
      'spec.volumes[0].secret.items[0].path: Invalid value: "..data": must not start with \'..\'',
      podOf({ secret: { secretName: 's', items: items('..data') } }),
    ],
    [
      `spec.volumes[0].downwardAPI.path: Invalid value: ${up}`,
      podOf({ downwardAPI: { items: own('../a') } }),
    ],
    [
      `spec.volumes[0].projected.sources[0].configMap.items[0].path: Invalid value: ${up}`,
      podOf({ projected: { sources: [{ configMap: { name: 'c', items: items('../a') } }] } }),
    ],
    [
      `spec.volumes[0].projected.sources[0].downwardAPI.path: Invalid value: ${up}`,
      podOf({ projected: { sources: [{ downwardAPI: { items: own('../a') } }] } }),
    ],
    [
      `spec.volumes[0].projected.path: Invalid value: ${up}`,
      podOf({ projected: { sources: [{ serviceAccountToken: { path: '../a' } }] } }),
    ],
    [
      `spec.volumes[0].hostPath.path: Invalid value: "/a/../b": must not contain '..'`,
      podOf({ hostPath: { path: '/a/../b' } }),
    ],
  ])('%s', (why, pod) => {
    expect(refusalOf('pods', pod)).toBe(why);
    const spec = { selector: { matchLabels: { a: 'b' } }, template: { ...pod } };
    const template = { metadata: { labels: { a: 'b' } }, spec: pod.spec! };
    const deployment = { metadata: { name: 'web' }, spec: { ...spec, template } };
    expect(refusalOf('deployments', deployment)).toBe(why.replace('spec.', 'spec.template.spec.'));
  });

  it('also in a PersistentVolume', () => {
    const spec = { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } };
    const volume = { metadata: { name: 'v' }, spec: { ...spec, hostPath: { path: '/a/..' } } };
    expect(refusalOf('persistentvolumes', volume)).toBe(
      'spec.hostPath.path: Invalid value: "/a/..": must not contain \'..\'',
    );
  });
});

it('two files of a volume cannot have the same path', () => {
  const sources = ['a', 'b'].map((name) => ({ configMap: { name, items: items('x') } }));
  expect(refusalOf('pods', podOf({ projected: { sources } }))).toBe(
    'spec.volumes[0].projected: Invalid value: "b": conflicting duplicate paths',
  );
});

it('paths with dots that lead nowhere else are fine', () => {
  const mount = { subPath: 'a..b/...' };
  expect(refusalOf('pods', podOf({ emptyDir: {} }, mount))).toBe('taken');
  const deep = { configMap: { name: 'c', items: items('a/..b/c') } };
  expect(refusalOf('pods', podOf(deep))).toBe('taken');
});

it('a Pod from a time without these rules can still be written, but gets no new faults', () => {
  const old = writeObject('pods', podOf({ emptyDir: {} }));
  const [container] = old.spec!.containers;
  const faulty = (subPathExpr: string): Pod => {
    const volumeMounts = [{ name: 'v', mountPath: '/data', subPathExpr }];
    return { ...old, spec: { ...old.spec!, containers: [{ ...container!, volumeMounts }] } };
  };
  const before = faulty('..');
  expect(refusalOf('pods', { ...before, status: { phase: 'Failed' } }, before)).toBe('taken');
  expect(refusalOf('pods', faulty('../..'), before)).toContain("must not contain '..'");
});
