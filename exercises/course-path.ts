// The path through the course, which the terminal, `list` and the site all follow.
import { msg } from '../text/messages.ts';

/** A few lessons and exercises that end with something working. */
export interface MilestoneDefinition {
  /** What the learner will be able to do, as a message. */
  readonly title: string;
  /** In reading order. Each lesson is followed by its exercises. */
  readonly lessons: readonly string[];
  /** Progress stores the checkpoint under the last one, so keep that one last after a release. */
  readonly exercises: readonly string[];
  /** The checkpoint's task. It needs the milestone's idea, and its check exports `decisions`. */
  readonly goal: string;
}

export interface CoursePath {
  /** Follows one Pod through Kubernetes, in milestones of at most two hours. */
  readonly core: readonly MilestoneDefinition[];
  /**
   * Milestones of three to six hours. Each assumes only the core path, so learners can take them in
   * any order. We recommend this one, which starts with what everyone who deploys an app needs, and
   * ends with what only a cluster's operators do.
   */
  readonly later: readonly MilestoneDefinition[];
}

/** The lessons that aren't listed here come last, as the epilogue. */
export const coursePath: CoursePath = {
  core: [
    {
      title: msg('milestone::Schedule a Pod'),
      lessons: ['course/the-whole', 'scheduler/resources'],
      exercises: ['start/warm-up', 'scheduler/node-resources-fit'],
      goal: 'observatory',
    },
    {
      title: msg('milestone::Keep the right number of Pods'),
      lessons: ['controllers/replicasets'],
      exercises: ['controllers/replicaset'],
      goal: 'ski-lift',
    },
    {
      title: msg('milestone::Keep it running'),
      lessons: ['kubelet/pod-sync'],
      exercises: ['kubelet/compute-pod-actions'],
      goal: 'glassworks',
    },
    {
      title: msg('milestone::Send it traffic'),
      lessons: ['proxy/service-proxy'],
      exercises: ['proxy/service-proxy'],
      goal: 'ferry',
    },
    {
      title: msg('milestone::Update objects safely'),
      lessons: ['apiserver/registry'],
      exercises: ['apiserver/registry'],
      goal: 'box-office',
    },
    {
      title: msg("milestone::Store the cluster's state"),
      lessons: ['etcd/revisions'],
      exercises: ['etcd/mvcc-store'],
      goal: 'chocolatier',
    },
    {
      title: msg('milestone::Watch every change'),
      lessons: ['etcd/watch'],
      exercises: ['etcd/watch'],
      goal: 'hotel',
    },
    {
      title: msg('milestone::Retry until it works'),
      lessons: ['controllers/informers-and-queues'],
      exercises: ['controllers/informer-workqueue'],
      goal: 'car-wash',
    },
  ],
  later: [
    {
      title: msg('milestone::Roll out without downtime'),
      lessons: [
        'kubelet/overview',
        'kubelet/pod-status',
        'kubelet/probes',
        'proxy/overview',
        'proxy/endpointslices',
        'controllers/rollouts',
      ],
      exercises: [
        'kubelet/pod-phase-and-conditions',
        'kubelet/probe-worker',
        'proxy/endpointslice-controller',
        'controllers/deployment-rollout',
      ],
      goal: 'tea-room',
    },
    {
      title: msg('milestone::Route and restrict traffic'),
      lessons: [
        'apiserver/label-selectors',
        'addons/overview',
        'addons/cluster-dns',
        'addons/ingress',
        'proxy/pod-network',
      ],
      exercises: [
        'apiserver/label-selectors',
        'addons/cluster-dns',
        'addons/ingress-router',
        'proxy/network-policy',
      ],
      goal: 'telegraph',
    },
    {
      title: msg('milestone::Write an operator'),
      lessons: [
        'controllers/overview',
        'controllers/garbage-collection',
        'controllers/operators',
        'controllers/leader-election',
      ],
      exercises: [
        'controllers/garbage-collector',
        'controllers/operator',
        'controllers/leader-election',
      ],
      goal: 'florist',
    },
    {
      title: msg('milestone::Run a database'),
      lessons: ['controllers/volumes', 'controllers/statefulsets', 'kubelet/mounts'],
      exercises: ['controllers/pv-binder', 'controllers/statefulset'],
      goal: 'cellar',
    },
    {
      title: msg('milestone::Control who can do what'),
      lessons: [
        'apiserver/overview',
        'apiserver/authentication',
        'apiserver/requests',
        'apiserver/authorization',
        'apiserver/admission',
      ],
      exercises: [
        'apiserver/authentication',
        'apiserver/request-info',
        'apiserver/rbac-authorizer',
        'apiserver/admission',
      ],
      goal: 'cloakroom',
    },
    {
      title: msg('milestone::Package and ship an app'),
      lessons: [
        'kubelet/containers',
        'kubelet/images',
        'apiserver/patches',
        'addons/packages',
        'addons/several-clusters',
      ],
      exercises: ['kubelet/image-store', 'apiserver/patch', 'addons/helm-values'],
      goal: 'toy-shop',
    },
    {
      title: msg('milestone::Decide where Pods run'),
      lessons: [
        'scheduler/overview',
        'scheduler/node-affinity',
        'scheduler/taints-and-tolerations',
        'scheduler/pod-affinity-and-spread',
        'scheduler/scheduling-cycle',
      ],
      exercises: [
        'scheduler/node-affinity',
        'scheduler/taints-tolerations',
        'scheduler/pod-affinity-and-spread',
        'scheduler/scheduling-cycle',
      ],
      goal: 'campsite',
    },
    {
      title: msg('milestone::Survive losing a node'),
      lessons: [
        'kubelet/node-registration',
        'controllers/node-lifecycle',
        'controllers/daemonsets',
        'addons/logs',
        'apiserver/upgrades',
      ],
      exercises: [
        'kubelet/node-registration-heartbeat',
        'controllers/node-lifecycle',
        'controllers/daemonset',
        'addons/log-collector',
      ],
      goal: 'lifeboat',
    },
    {
      title: msg('milestone::Run batch and GPU jobs'),
      lessons: [
        'controllers/jobs',
        'scheduler/preemption',
        'scheduler/device-allocation',
        'scheduler/gang-scheduling',
      ],
      exercises: ['controllers/job', 'scheduler/preemption', 'scheduler/device-allocation'],
      goal: 'radio-station',
    },
    {
      title: msg('milestone::Handle heavy load'),
      lessons: [
        'addons/autoscaling',
        'proxy/nftables',
        'proxy/ipvs',
        'apiserver/flow-control',
        'apiserver/metrics',
        'addons/cascading-failures',
      ],
      exercises: [
        'addons/horizontal-pod-autoscaler',
        'proxy/nftables',
        'proxy/ipvs-balancer',
        'apiserver/flow-control',
      ],
      goal: 'signal-box',
    },
    {
      title: msg('milestone::Coordinate through etcd'),
      lessons: [
        'etcd/overview',
        'etcd/transactions',
        'etcd/leases',
        'etcd/raft-elections',
        'etcd/raft-logs',
      ],
      exercises: [
        'etcd/txn-cas-cad',
        'etcd/lease',
        'etcd/raft-leader-election',
        'etcd/raft-log-replication',
      ],
      goal: 'drawbridge',
    },
  ],
};
