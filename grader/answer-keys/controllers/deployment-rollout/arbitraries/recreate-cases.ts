import * as fc from 'fast-check';
import { expect } from 'vitest';
import { namesLike, namespaces, oneOf } from '#lifelike';
import { createDeployment, createReplicaSet, createTemplate } from '../objects.ts';
import { ownedByDeployment, podOwnedBy, World } from '../world.ts';

/**
 * A Recreate Deployment whose old ReplicaSets are all scaled to 0 but may still have Pods. It may
 * replace an earlier Deployment with the same name.
 */
export interface RecreateCase {
  readonly namespace: string;
  readonly name: string;
  /** The number of old ReplicaSets. */
  readonly olds: number;
  /** The number of their Pods that have finished. */
  readonly ended: number;
  /**
   * The one unfinished Pod. `of` is its ReplicaSet's index. If that's `olds` or more, the Pod
   * belongs to an unrelated ReplicaSet.
   */
  readonly last: { readonly phase: string; readonly of: number };
}

const anyRecreateCase: fc.Arbitrary<RecreateCase> = fc.record({
  namespace: oneOf(namespaces),
  name: oneOf(namesLike('web')),
  olds: fc.integer({ min: 1, max: 12 }),
  ended: oneOf([0, 1, 12]),
  last: fc.record({ phase: oneOf(['Running', 'Pending', 'Unknown']), of: fc.nat({ max: 14 }) }),
});

/** Generates a sequence of cases for a single controller to handle. */
export const anyRecreateCases = fc.array(anyRecreateCase, { minLength: 1, maxLength: 3 });

/** Runs the cases in order on one controller, and checks whether it waits in each. */
export function expectRecreateCases(cases: readonly RecreateCase[]): void {
  const world = new World({});
  const describe = (waits: boolean) => (waits ? 'waits' : 'creates the new ReplicaSet');
  for (const [caseIndex, recreateCase] of cases.entries()) {
    addObjects(world, recreateCase, caseIndex);
    const { namespace, name, olds, ended, last } = recreateCase;
    const steps = world.step(`${namespace}/${name}`);
    const earlier = caseIndex > 0 ? ' The controller has synced another Deployment before.' : '';
    const owner = last.of < olds ? 'one of its old ReplicaSets' : 'an unrelated ReplicaSet';
    const message = `Rule 15: Deployment ${name} is in the namespace ${namespace}, and ${ended} of its Pods have finished. A Pod of ${owner} is ${last.phase}.${earlier}`;
    expect(describe(steps.length === 0), `${message} Compared: what the sync does`).toBe(
      describe(last.of < olds),
    );
  }
}

function addObjects({ cluster }: World, recreateCase: RecreateCase, caseIndex: number): void {
  const { namespace, name, olds, ended, last } = recreateCase;
  const { server } = cluster;
  const uid = `uid-${caseIndex}`;
  // The new ReplicaSet is named after its template. Use a fresh one, because an earlier
  // Deployment's ReplicaSet may still exist.
  const template = createTemplate(`made-${caseIndex}`);
  const deployment = createDeployment({ replicas: 3, recreate: true, template });
  server.place('deployments', { ...deployment, metadata: { namespace, name, uid } });
  const nameOf = (setIndex: number) => `${name}-v${setIndex}`;
  for (let setIndex = 0; setIndex < olds; setIndex++) {
    const old = createReplicaSet(nameOf(setIndex), 0, { desired: 3, max: 3 });
    const metadata = { ...old.metadata, namespace, uid: `${uid}-${nameOf(setIndex)}` };
    server.place('replicasets', ownedByDeployment({ ...old, metadata }, uid));
  }
  const placePod = (pod: string, setIndex: number, phase: string) => {
    const { metadata, ...rest } = podOwnedBy(
      `${name}-${caseIndex}-${pod}`,
      nameOf(setIndex),
      phase,
    );
    const [owner] = metadata!.ownerReferences!;
    const ownerReferences = [{ ...owner!, uid: `${uid}-${nameOf(setIndex)}` }];
    server.place('pods', { ...rest, metadata: { ...metadata, namespace, ownerReferences } });
  };
  for (let pod = 0; pod < ended; pod++) placePod(`ended-${pod}`, pod % olds, 'Succeeded');
  placePod('last', last.of, last.phase);
}
