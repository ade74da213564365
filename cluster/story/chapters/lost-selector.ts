import { connections, destinations } from './connections.ts';
import type { Scene } from './scene.ts';
import { web } from './view.ts';

export const lostSelector: Scene = {
  title: 'A typo in a selector',
  begin({ you }) {
    const service = you.get('services', 'default', web);
    you.update('services', { ...service, spec: { ...service.spec!, selector: { app: 'wbe' } } });
    return [
      "You edit the Service's selector and type app=wbe instead of app=web. No Pod has that label.",
    ];
  },
  missing(cluster) {
    const reached = destinations(cluster);
    return reached.join() === 'REJECT'
      ? undefined
      : `connections to the Service still go to ${reached.join(', ')}`;
  },
  end: (cluster) => [
    `${connections(cluster)} Every Pod is healthy, but clients can't reach any of them. If this ever happens to you, check the Service's EndpointSlices first.`,
  ],
  patience: 30,
};
