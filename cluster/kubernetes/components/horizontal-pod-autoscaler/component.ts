import { deepEqual, keyOf } from 'course/kit';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { summarizeScaleWrite } from './summarize-scale-write.ts';

/** Metrics are sampled every 15 seconds, so syncing more often would find nothing new. */
const syncPeriodMs = 15_000;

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
  summarizers: {
    deployments: summarizeScaleWrite,
    replicasets: summarizeScaleWrite,
    statefulsets: summarizeScaleWrite,
  },
  start({ parts, client, clock, events, metrics, queue, informer }) {
    const autoscalers = informer('horizontalpodautoscalers');
    autoscalers.addEventHandler({
      onAdd: (autoscaler) => queue.add(keyOf(autoscaler)),
      // Ignore status updates. Otherwise each one would trigger another sync with the same metrics.
      onUpdate: (old, autoscaler) => {
        if (!deepEqual(old.spec, autoscaler.spec)) queue.add(keyOf(autoscaler));
      },
      onDelete: (deleted) => queue.add(keyOf('lastKnown' in deleted ? deleted.lastKnown : deleted)),
    });
    const { HorizontalPodAutoscalerController } = parts['addons/horizontal-pod-autoscaler'];
    return {
      controller: new HorizontalPodAutoscalerController({ client, clock, events, metrics }),
      periodic: {
        everyMs: syncPeriodMs,
        run: () => {
          for (const autoscaler of autoscalers.list()) queue.add(keyOf(autoscaler));
        },
      },
    };
  },
});
