import { deepEqual, keyOf } from 'course/kit';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { tellScaling } from './tell-scaling.ts';

/** Numbers are measured every 15 seconds, so looking more often would show nothing new. */
const everyMs = 15_000;

export const component = defineController({
  name: 'horizontal pod autoscaler',
  parts: ['addons/horizontal-pod-autoscaler'],
  rank: 8,
  queueName: 'horizontalpodautoscaler',
  role: controllerRole(
    'horizontal-pod-autoscaler',
    allow(readVerbs, 'autoscaling', 'horizontalpodautoscalers'),
    allow(['update'], 'autoscaling', 'horizontalpodautoscalers/status'),
    allow(['get'], 'apps', 'deployments', 'replicasets', 'statefulsets'),
    allow(['patch'], 'apps', 'deployments/scale', 'replicasets/scale', 'statefulsets/scale'),
    allow(['get'], '', 'replicationcontrollers'),
    allow(['patch'], '', 'replicationcontrollers/scale'),
    allow(['list'], '', 'pods'),
  ),
  tells: { deployments: tellScaling, replicasets: tellScaling, statefulsets: tellScaling },
  start({ parts, client, clock, events, metrics, queue, informer }) {
    const scalers = informer('horizontalpodautoscalers');
    scalers.addEventHandler({
      onAdd: (scaler) => queue.add(keyOf(scaler)),
      // Its own status is no news. After each change of it, the same numbers would count again.
      onUpdate: (before, scaler) => {
        if (!deepEqual(before.spec, scaler.spec)) queue.add(keyOf(scaler));
      },
      onDelete: (gone) => queue.add(keyOf('lastKnown' in gone ? gone.lastKnown : gone)),
    });
    const { HorizontalPodAutoscalerController } = parts['addons/horizontal-pod-autoscaler'];
    return {
      controller: new HorizontalPodAutoscalerController({ client, clock, events, metrics }),
      patrol: {
        everyMs,
        go: () => {
          for (const scaler of scalers.list()) queue.add(keyOf(scaler));
        },
      },
    };
  },
});
