import type { LivingCore } from './living-core.ts';

/** Asks a component of the core. Rejects with the words of the part that threw. */
export async function askComponent(
  core: Pick<LivingCore, 'ask'>,
  to: string,
  about: unknown,
): Promise<unknown> {
  const answer = await core.ask({ question: { to, about } });
  if ('told' in answer) return answer.told;
  throw new Error('failed' in answer ? answer.failed : 'no response');
}
