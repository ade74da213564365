import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

interface Greeting {
  readonly spec?: { readonly to?: string };
}

const greetingsUrl = '/apis/course.example/v1/namespaces/post-office/greetings';
const url = `${greetingsUrl}/visitor`;
const crdUrl = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/greetings.course.example';
/** How many polls the learner's controller gets to react. */
const maxPolls = 40;

/** Deleting the CRD would also delete the learner's own Greetings. */
export const findConflict: GoalRules['findConflict'] = async (cluster) =>
  (await hasLearnerGreetings(cluster))
    ? t(
        'you already have Greetings, and the goal has to start without that kind. `kubectl get greetings -A` lists them.',
      )
    : undefined;

/** Deletes the learner's CRD, which is cluster-scoped and has no goal label. */
export const cleanUp: GoalRules['cleanUp'] = async (cluster) => {
  if (await hasLearnerGreetings(cluster)) return;
  await cluster.request({ method: 'DELETE', url: crdUrl });
  // The CRD remains until its objects are gone.
  await cluster.waitFor(
    async () => !(await cluster.request({ method: 'GET', url: crdUrl })),
    maxPolls,
  );
};

/** Older versions of the course left the CRD behind. */
export const prepare: GoalRules['prepare'] = (cluster) => cleanUp(cluster);

async function hasLearnerGreetings(cluster: GoalCluster): Promise<boolean> {
  const greetings = await cluster.listAt('/apis/course.example/v1/greetings');
  return greetings.some(({ metadata }) => metadata.namespace !== cluster.namespace);
}

/**
 * The learner must define a Greeting CRD and run a controller that keeps a ConfigMap in sync with
 * each Greeting.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const greeting = await ensureGreeting(cluster);
  if (!greeting) return t("The cluster doesn't serve Greetings at `course.example/v1`.");
  const { to } = greeting.spec ?? {};
  if (!to) return t("The cluster drops a Greeting's `to` field.");
  return (
    (await checkText(cluster, 'visitor', to)) ??
    withSecondGreeting(cluster, () => checkUpdate(cluster, to))
  );
};

/**
 * Gets or creates the Greeting that the check uses. Returns undefined if the kind doesn't exist.
 */
async function ensureGreeting(cluster: GoalCluster): Promise<Greeting | undefined> {
  const body = buildGreeting('visitor', 'Ada');
  return (
    (await cluster.request<Greeting>({ method: 'GET', url })) ??
    (await cluster.request<Greeting>({ method: 'POST', url: greetingsUrl, body }))
  );
}

/** Checks that the controller also reacts to updates. */
async function checkUpdate(cluster: GoalCluster, before: string): Promise<string | undefined> {
  const to = before === 'Ada' ? 'Grace' : 'Ada';
  await cluster.request({ method: 'PATCH', url, body: { spec: { to } } });
  return checkText(cluster, 'visitor', to);
}

/**
 * Runs `nextCheck` while a second Greeting exists. The controller must handle every Greeting, not
 * just one at a time or the one that the task names.
 */
async function withSecondGreeting(
  cluster: GoalCluster,
  nextCheck: () => Promise<string | undefined>,
): Promise<string | undefined> {
  const name = 'course-trial';
  const to = 'Neighbor';
  const remove = async () => {
    await cluster.request({ method: 'DELETE', url: `${greetingsUrl}/${name}` });
    await cluster.delete('configmaps', name);
  };
  await remove();
  await cluster.request({ method: 'POST', url: greetingsUrl, body: buildGreeting(name, to) });
  return checkText(cluster, name, to)
    .then((problem) => problem ?? nextCheck())
    .finally(remove);
}

function buildGreeting(name: string, to: string): object {
  return { apiVersion: 'course.example/v1', kind: 'Greeting', metadata: { name }, spec: { to } };
}

async function checkText(
  cluster: GoalCluster,
  name: string,
  to: string,
): Promise<string | undefined> {
  const expected = `Hello, ${to}!`;
  let actual: string | undefined;
  const matches = async () => {
    actual = (await cluster.get('configmaps', name))?.data?.text;
    return actual === expected;
  };
  if (await cluster.waitFor(matches, maxPolls)) return undefined;
  return actual === undefined
    ? t(
        'The Greeting `{name}` is for {recipient}, but there is no ConfigMap `{name}` with a `text` key.',
        { name, recipient: to },
      )
    : t('The Greeting `{name}` is for {recipient}, but its ConfigMap says "{actual}".', {
        name,
        recipient: to,
        actual,
      });
}
