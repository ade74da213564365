import type { CoreSupervisor } from './core-supervisor.ts';

/** Queries a component in the core. Rejects with the component's error message if it throws. */
export async function queryComponent(
  core: Pick<CoreSupervisor, 'send'>,
  to: string,
  about: unknown,
): Promise<unknown> {
  const response = await core.send({ question: { to, about } });
  if ('told' in response) return response.told;
  throw new Error('failed' in response ? response.failed : 'no response');
}
