import type { Stored } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

interface Greeting {
  readonly spec?: { readonly to?: string };
}

const collection = '/apis/course.example/v1/namespaces/post-office/greetings';
const url = `${collection}/visitor`;
const definition =
  '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/greetings.course.example';
/** So many looks a controller may take. */
const patience = 40;

/** A definition takes all its objects along when it is deleted. */
export const tellObstacle: GoalRules['tellObstacle'] = async (cluster) =>
  (await hasOwnGreetings(cluster))
    ? 'you already have Greetings, and the goal has to start without that kind. `kubectl get greetings -A` lists them.'
    : undefined;

/** The player's definition lies in no namespace, and has no label. */
export const leave: GoalRules['leave'] = async (cluster) => {
  if (await hasOwnGreetings(cluster)) return;
  await cluster.request({ method: 'DELETE', url: definition });
  // It waits for its objects.
  await cluster.waitFor(
    async () => !(await cluster.request({ method: 'GET', url: definition })),
    patience,
  );
};

/** Older versions of the course left the definition behind. */
export const prepare: GoalRules['prepare'] = (cluster) => leave(cluster);

async function hasOwnGreetings(cluster: GoalCluster): Promise<boolean> {
  const url = '/apis/course.example/v1/greetings';
  const list = await cluster.request<{ items: Stored[] }>({ method: 'GET', url });
  return (list?.items ?? []).some(({ metadata }) => metadata.namespace !== cluster.namespace);
}

export const check: GoalRules['check'] = async (cluster) => {
  const greeting = await findGreeting(cluster);
  if (!greeting) return "The cluster doesn't serve Greetings at `course.example/v1`.";
  const { to } = greeting.spec ?? {};
  if (!to) return "The cluster drops a Greeting's `to` field.";
  return (
    (await tellWrongText(cluster, 'visitor', to)) ??
    withStranger(cluster, () => changeName(cluster, to))
  );
};

/** The course's own Greeting; undefined when there is no such kind. */
async function findGreeting(cluster: GoalCluster): Promise<Greeting | undefined> {
  const body = writeGreeting('visitor', 'Ada');
  return (
    (await cluster.request<Greeting>({ method: 'GET', url })) ??
    (await cluster.request<Greeting>({ method: 'POST', url: collection, body }))
  );
}

/** A controller must also notice that something has changed. */
async function changeName(cluster: GoalCluster, before: string): Promise<string | undefined> {
  const to = before === 'Ada' ? 'Grace' : 'Ada';
  await cluster.request({ method: 'PATCH', url, body: { spec: { to } } });
  return tellWrongText(cluster, 'visitor', to);
}

/** A controller must serve each Greeting, and not only one at a time, or the one whose name the task tells. */
async function withStranger(
  cluster: GoalCluster,
  tellMeanwhile: () => Promise<string | undefined>,
): Promise<string | undefined> {
  const [name, to] = ['course-trial', 'Neighbor'];
  const remove = async () => {
    await cluster.request({ method: 'DELETE', url: `${collection}/${name}` });
    await cluster.delete('configmaps', name);
  };
  await remove();
  await cluster.request({ method: 'POST', url: collection, body: writeGreeting(name, to) });
  return tellWrongText(cluster, name, to)
    .then((problem) => problem ?? tellMeanwhile())
    .finally(remove);
}

function writeGreeting(name: string, to: string): object {
  return { apiVersion: 'course.example/v1', kind: 'Greeting', metadata: { name }, spec: { to } };
}

async function tellWrongText(
  cluster: GoalCluster,
  name: string,
  to: string,
): Promise<string | undefined> {
  const wanted = `Hello, ${to}!`;
  let found: string | undefined;
  const isRight = async () => {
    found = (await cluster.get('configmaps', name))?.data?.text;
    return found === wanted;
  };
  if (await cluster.waitFor(isRight, patience)) return undefined;
  const instead =
    found === undefined
      ? `there is no ConfigMap \`${name}\` with a \`text\` key`
      : `its ConfigMap says "${found}"`;
  return `The Greeting \`${name}\` is for ${to}, but ${instead}.`;
}
