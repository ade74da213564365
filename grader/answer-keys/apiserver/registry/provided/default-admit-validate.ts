import { apiResources, forbidden, type ResourceStrategy, type Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { catchApiError, deployments, named, pods, web } from '../fixtures.ts';
import { createRegistry, etcd, invalidField, summarizeError } from '../groups/harness.ts';

/**
 * Tests the per-resource `default`, `admit` and `validate` hooks that a registry runs before it
 * stores an object. Hooks append a letter to `spec.trail`, so `da` means that `default` ran before
 * `admit`.
 */
export function testHooks(): void {
  it('runs default, admit and validate in order, and stores the admitted object', () => {
    const seen: string[] = [];
    const registry = createRegistry({
      ...deployments,
      default: (object) => appendToTrail(object, 'd'),
      admit: (object) => appendToTrail(object, 'a'),
      validate: (object) => {
        seen.push(trailOf(object));
        return [];
      },
    });
    expect(trailOf(registry.create(web()))).toBe('da');
    expect(seen, 'What validate was given').toEqual(['da']);
    expect(trailOf(registry.get('default', 'web')), 'What is stored').toBe('da');
  });

  it('treats every hook as optional', () => {
    const singleHooks: Partial<ResourceStrategy>[] = [
      { default: (object) => appendToTrail(object, 'd') },
      { admit: (object) => appendToTrail(object, 'a') },
      { validate: () => [] },
    ];
    const trails = singleHooks.map((hook) =>
      trailOf(createRegistry({ ...deployments, ...hook }).create(web())),
    );
    expect(trails).toEqual(['d', 'a', '']);
  });

  it('passes the hooks a new object with its name, namespace, uid and timestamp, but no status', () => {
    const seen: Unstructured[] = [];
    const record = (object: Unstructured) => {
      seen.push(object);
      return object;
    };
    const registry = createRegistry({ ...deployments, default: record, admit: record });
    const { metadata } = registry.create({ metadata: { generateName: 'w-' }, status: { a: 1 } });
    const { name, namespace, uid, creationTimestamp } = metadata;
    for (const object of seen) {
      expect(object).toMatchObject({ metadata: { name, namespace, uid, creationTimestamp } });
      expect(object.status, 'The status that was sent').toBeUndefined();
    }
    expect(seen.length, 'Calls of default and admit').toBeGreaterThanOrEqual(2);
  });

  it('stores a status that a hook sets', () => {
    const registry = createRegistry({
      ...pods,
      default: (object) => ({ ...object, status: { phase: 'Pending' } }),
    });
    expect(registry.create(named('p')).status).toEqual({ phase: 'Pending' });
  });

  it('reports all validation errors at once and stores nothing', () => {
    const registry = createRegistry({
      ...deployments,
      validate: () => [invalidField('spec.replicas'), invalidField('spec.minReadySeconds')],
    });
    const error = catchApiError(() => registry.create(web(-1)), 'create of an invalid object');
    expect(summarizeError(error)).toEqual({
      code: 422,
      reason: 'Invalid',
      subject: 'Deployment apps web',
      fields: ['spec.minReadySeconds', 'spec.replicas'],
    });
    expect(etcd.revision, 'etcd revision').toBe(1);
  });

  it('reports a missing name along with the other validation errors', () => {
    const registry = createRegistry({
      ...deployments,
      validate: () => [invalidField('spec.replicas')],
    });
    const error = catchApiError(
      () => registry.create({ metadata: { name: '' } }),
      'create without name',
    );
    expect(summarizeError(error)).toMatchObject({
      code: 422,
      fields: ['metadata.name', 'spec.replicas'],
    });
    expect(error.message).toContain(
      'metadata.name: Required value: name or generateName is required',
    );
    const errorForEmpty = catchApiError(() => createRegistry().create({}), 'create of {}');
    expect(errorForEmpty.message).toBe(
      'Deployment.apps "" is invalid: metadata.name: Required value: name or generateName is required',
    );
  });

  it("propagates a hook's error unchanged and stores nothing", () => {
    const registry = createRegistry({
      ...pods,
      admit: () => {
        throw forbidden(apiResources.pods, 'p', 'exceeded quota');
      },
    });
    const error = catchApiError(() => registry.create(named('p')), 'create that admit rejects');
    expect([error.code, error.message]).toEqual([403, 'pods "p" is forbidden: exceeded quota']);
    expect(etcd.revision, 'etcd revision').toBe(1);
  });
}

const appendToTrail = (object: Unstructured, mark: string) => ({
  ...object,
  spec: { ...(object.spec as object), trail: `${trailOf(object)}${mark}` },
});
const trailOf = ({ spec }: Unstructured) => (spec as { trail?: string })?.trail ?? '';
