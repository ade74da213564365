import { isPodReady, type Pod } from 'course/kit';
import { t } from '#simulation';

/**
 * Describes changes to a Pod's phase and readiness, the parts of its status that other components
 * act on.
 */
export function describeStatusChanges(before: Pod = {}, after: Pod = {}): string[] {
  const messages: string[] = [];
  const phase = after.status?.phase;
  if (phase && phase !== (before.status?.phase ?? 'Pending'))
    messages.push(t("The Pod's phase is now {phase}.", { phase }));
  if (isPodReady(before) !== isPodReady(after))
    messages.push(
      isPodReady(after)
        ? t('The Pod is Ready, so its Services send it connections.')
        : t('The Pod is no longer Ready, so its Services stop sending it new connections.'),
    );
  return messages;
}
