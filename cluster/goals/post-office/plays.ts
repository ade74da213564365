import type { Stored, Unstructured } from 'course/kit';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

type Greeting = Stored<Unstructured & { spec: { to: string } }>;

const greetingsUrl = '/apis/course.example/v1/namespaces/post-office/greetings';
const schema = {
  type: 'object',
  properties: { spec: { type: 'object', properties: { to: { type: 'string' } } } },
};

async function createCrd(cluster: GoalCluster): Promise<void> {
  const url = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema } };
  const body = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'greetings.course.example' },
    spec: {
      group: 'course.example',
      scope: 'Namespaced',
      versions: [version],
      names: { kind: 'Greeting', plural: 'greetings', singular: 'greeting' },
    },
  };
  await cluster.request({ method: 'POST', url, body });
}

/** Returns an attempt that creates the CRD and runs a controller in the background. */
const runController =
  (handlesUpdates: boolean): GoalAttempt =>
  async (cluster, harness) => {
    await createCrd(cluster);
    harness.backgroundTask = async () => {
      for (const { metadata, spec } of await cluster.listAt<Greeting>(greetingsUrl)) {
        const { name } = metadata;
        const data = { text: `Hello, ${spec.to}!` };
        if (!(await cluster.get('configmaps', name)))
          await cluster.create('configmaps', { metadata: { name }, data });
        else if (handlesUpdates) await cluster.patch('configmaps', name, { data });
      }
    };
  };

export const solution = runController(true);

/** The controller handles new Greetings but ignores updates. */
export const nearMiss = runController(false);
