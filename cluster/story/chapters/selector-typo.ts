import type { Chapter } from './chapter.ts';
import { describeConnections, listDestinations } from './connections.ts';
import { webName } from './web-state.ts';

export const selectorTypo: Chapter = {
  title: 'A typo in a selector',
  start({ you }) {
    const service = you.get('services', 'default', webName);
    you.update('services', { ...service, spec: { ...service.spec!, selector: { app: 'wbe' } } });
    return [
      "You edit the Service's selector and type app=wbe instead of app=web. No Pod has that label.",
    ];
  },
  describePending(cluster) {
    const reached = listDestinations(cluster);
    return reached.join() === 'REJECT'
      ? undefined
      : `connections to the Service still go to ${reached.join(', ')}`;
  },
  summarize: (cluster) => [
    `${describeConnections(cluster)} Every Pod is healthy, but clients can't reach any of them. If this ever happens to you, check the Service's EndpointSlices first.`,
  ],
  timeoutSeconds: 30,
};
