import { summarizePodWrite } from '#small-cluster';
import type { ComponentDefinition } from '../../component.ts';
import { allow, readVerbs, userSubject } from '../roles.ts';

export const component: ComponentDefinition = {
  name: 'scheduler',
  parts: [
    'scheduler/scheduling-cycle',
    'scheduler/node-affinity',
    'scheduler/taints-tolerations',
    'scheduler/node-resources-fit',
    'scheduler/pod-affinity-and-spread',
    'scheduler/preemption',
  ],
  partOf: ({ verb }) => (verb === 'delete' ? 'scheduler/preemption' : 'scheduler/scheduling-cycle'),
  role: {
    name: 'system:kube-scheduler',
    to: userSubject('system:kube-scheduler'),
    rules: [
      allow(readVerbs, '', 'nodes', 'pods'),
      allow(['create'], '', 'pods/binding'),
      allow(['update', 'patch'], '', 'pods/status'),
      allow(['delete'], '', 'pods'),
      allow(readVerbs, 'policy', 'poddisruptionbudgets'),
      allow(['get'], '', 'persistentvolumeclaims', 'persistentvolumes'),
      allow(['get'], 'storage.k8s.io', 'storageclasses'),
    ],
  },
  summarizers: { pods: summarizePodWrite },
};
