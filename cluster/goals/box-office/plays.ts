import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

/** The first attempt is too slow and gets a conflict. */
export const solution: GoalAttempt = async (cluster, harness) => {
  const raisePrice = async (delaySeconds: number): Promise<void> => {
    const show = (await cluster.get('configmaps', 'show'))!;
    await harness.advanceSeconds(delaySeconds);
    const data = { tickets: show.data!.tickets!.replace('price=10', 'price=12') };
    const url = '/api/v1/namespaces/box-office/configmaps/show';
    await cluster.request({ method: 'PUT', url, body: { ...show, data } });
  };
  await raisePrice(2).catch(() => raisePrice(0));
};

/** What `kubectl edit` does: it sends a patch without a version, after the editor closes. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  const { data } = (await cluster.get('configmaps', 'show'))!;
  await harness.advanceSeconds(5);
  const tickets = data!.tickets!.replace('price=10', 'price=12');
  await cluster.patch('configmaps', 'show', { data: { tickets } });
};

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /price=10 sold=142/,
  /price=12 sold=141.* → 409 Conflict$/,
  /price=12 sold=142", resourceVersion: "\d+" }\) → resourceVersion \d+$/,
  /price=12 sold=143/,
];
