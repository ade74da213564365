import { joinItems, msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import { describeConnections, listDestinations } from './connections.ts';
import { webName } from './web-state.ts';

export const selectorTypo: Chapter = {
  title: msg('A typo in a selector'),
  start({ you }) {
    const service = you.get('services', 'default', webName);
    you.update('services', { ...service, spec: { ...service.spec!, selector: { app: 'wbe' } } });
    return [
      t(
        "You edit the Service's selector and type app=wbe instead of app=web. No Pod has that label.",
      ),
    ];
  },
  describePending(cluster) {
    const reached = listDestinations(cluster);
    return reached.join() === 'REJECT'
      ? undefined
      : t('connections to the Service still go to {reached}', { reached: joinItems(reached) });
  },
  summarize: (cluster) => [
    t(
      "{connections} Every Pod is healthy, but clients can't reach any of them. If this ever happens to you, check the Service's EndpointSlices first.",
      { connections: describeConnections(cluster) },
    ),
  ],
  timeoutSeconds: 30,
};
