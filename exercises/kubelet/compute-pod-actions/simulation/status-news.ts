import type { Pod } from 'course/kit';

/** What a Pod's status says that it did not say before, as far as others act on it. */
export function statusNews(before: Pod | undefined, after: Pod | undefined): string[] {
  const told: string[] = [];
  const phase = after?.status?.phase;
  if (phase && phase !== (before?.status?.phase ?? 'Pending'))
    told.push(`The Pod's phase is now ${phase}.`);
  if (isReady(before) !== isReady(after))
    told.push(
      isReady(after)
        ? 'The Pod is Ready, so its Services send it connections.'
        : 'The Pod is no longer Ready, so its Services stop sending it new connections.',
    );
  return told;
}

/** Whether its condition Ready is True. */
export function isReady(pod: Pod | undefined): boolean {
  return pod?.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}
