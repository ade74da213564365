import fc from 'fast-check';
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

/** Returns what the controller should do in this case. */
export function expectedAction({ olds, last }: RecreateCase): string {
  return last.of < olds ? 'waits' : 'creates the new one';
}

/** Runs the cases in order on one controller and returns what it did in each. */
export function runRecreateCases(cases: readonly RecreateCase[]): string[] {
  const world = new World({});
  return cases.map((recreateCase, caseIndex) => {
    addObjects(world, recreateCase, caseIndex);
    const steps = world.step(`${recreateCase.namespace}/${recreateCase.name}`);
    return steps.length === 0 ? 'waits' : 'creates the new one';
  });
}

/**
 * Describes a case: `dev/web has 2 old ReplicaSets; 12 Pods have finished; a Pod of web-v1 is
 * Pending`.
 */
export function describeRecreateCase({ namespace, name, olds, ended, last }: RecreateCase): string {
  const sets = olds === 1 ? '1 old ReplicaSet' : `${olds} old ReplicaSets`;
  const owner = last.of < olds ? `${name}-v${last.of}` : 'another ReplicaSet';
  const pods = ended === 0 ? '' : `; ${ended} Pods have finished`;
  return `${namespace}/${name} has ${sets}${pods}; a Pod of ${owner} is ${last.phase}`;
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
