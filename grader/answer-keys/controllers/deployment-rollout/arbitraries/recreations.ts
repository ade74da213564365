import fc from 'fast-check';
import { namesLike, namespaces, oneOf } from '#lifelike';
import { createDeployment, createReplicaSet, createTemplate } from '../objects.ts';
import { owned, podOf, World } from '../world.ts';

/** A Deployment that waits for its old Pods, made anew where another one may have been. All old sizes are 0. */
export interface Wait {
  readonly namespace: string;
  readonly name: string;
  /** How many old ReplicaSets it has. */
  readonly olds: number;
  /** So many Pods of them have ended. */
  readonly ended: number;
  /** The one Pod that has not, and the number of its ReplicaSet. Beyond the old ones, it belongs to somebody else. */
  readonly last: { readonly phase: string; readonly of: number };
}

const anyWait: fc.Arbitrary<Wait> = fc.record({
  namespace: oneOf(namespaces),
  name: oneOf(namesLike('web')),
  olds: fc.integer({ min: 1, max: 12 }),
  ended: oneOf([0, 1, 12]),
  last: fc.record({ phase: oneOf(['Running', 'Pending', 'Unknown']), of: fc.nat({ max: 14 }) }),
});

/** What one controller sees, one after the other. */
export const anyWaits = fc.array(anyWait, { minLength: 1, maxLength: 3 });

/** What the Deployment must do. */
export function expectStep({ olds, last }: Wait): string {
  return last.of < olds ? 'waits' : 'creates the new one';
}

/** What the controller does for each of them in turn. */
export function takeSteps(waits: readonly Wait[]): string[] {
  const world = new World({});
  return waits.map((wait, turn) => {
    place(world, wait, turn);
    const steps = world.step(`${wait.namespace}/${wait.name}`);
    return steps.length === 0 ? 'waits' : 'creates the new one';
  });
}

/** `dev/web has 2 old ReplicaSets; 12 Pods have ended; a Pod of web-v1 is Pending` */
export function describeWait({ namespace, name, olds, ended, last }: Wait): string {
  const sets = olds === 1 ? '1 old ReplicaSet' : `${olds} old ReplicaSets`;
  const owner = last.of < olds ? `${name}-v${last.of}` : 'another ReplicaSet';
  const pods = ended === 0 ? '' : `; ${ended} Pods have finished`;
  return `${namespace}/${name} has ${sets}${pods}; a Pod of ${owner} is ${last.phase}`;
}

function place({ cluster }: World, wait: Wait, turn: number): void {
  const { namespace, name, olds, ended, last } = wait;
  const { server } = cluster;
  const uid = `uid-${turn}`;
  // The new ReplicaSet is named by its template, and that of a Deployment that had this name can still be there.
  const made = createTemplate(`made-${turn}`);
  const deployment = createDeployment({ replicas: 3, recreate: true, template: made });
  server.place('deployments', { ...deployment, metadata: { namespace, name, uid } });
  const nameOf = (number: number) => `${name}-v${number}`;
  for (let number = 0; number < olds; number++) {
    const old = createReplicaSet(nameOf(number), 0, { desired: 3, max: 3 });
    const metadata = { ...old.metadata, namespace, uid: `${uid}-${nameOf(number)}` };
    server.place('replicasets', owned({ ...old, metadata }, uid));
  }
  const placePod = (pod: string, number: number, phase: string) => {
    const { metadata, ...rest } = podOf(`${name}-${turn}-${pod}`, nameOf(number), phase);
    const [owner] = metadata!.ownerReferences!;
    const ownerReferences = [{ ...owner!, uid: `${uid}-${nameOf(number)}` }];
    server.place('pods', { ...rest, metadata: { ...metadata, namespace, ownerReferences } });
  };
  for (let pod = 0; pod < ended; pod++) placePod(`ended-${pod}`, pod % olds, 'Succeeded');
  placePod('last', last.of, last.phase);
}
