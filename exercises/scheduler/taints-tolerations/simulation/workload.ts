import type { Pod, Random } from 'course/kit';
import { joinItems, msg, t } from '#simulation';
import type { PluginName } from './plugins.ts';

/** A template for Pods. */
interface WorkloadTemplate {
  readonly name: string;
  readonly cpu: number;
  readonly memory: number;
  /** Its scheduling constraint, as a note for the picture. */
  readonly constraintText: string;
  /** The sentence that introduces one of its Pods. */
  readonly introduction: string;
  readonly spec: Partial<NonNullable<Pod['spec']>>;
}

const requirement = (key: string, value: string) => ({
  matchExpressions: [{ key, operator: 'In' as const, values: [value] }],
});

const templates: readonly WorkloadTemplate[] = [
  {
    name: 'web',
    cpu: 500,
    memory: 1024,
    constraintText: msg('prefers zone eu-1'),
    introduction: msg('Pod {name} requests {size} and prefers zone eu-1.'),
    spec: {
      affinity: {
        nodeAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 10, preference: requirement('topology.kubernetes.io/zone', 'eu-1') },
          ],
        },
      },
    },
  },
  {
    name: 'api',
    cpu: 1000,
    memory: 1024,
    constraintText: msg('can run anywhere'),
    introduction: msg('Pod {name} requests {size} and can run anywhere.'),
    spec: {},
  },
  {
    name: 'db',
    cpu: 1000,
    memory: 3072,
    constraintText: msg('requires disk=ssd'),
    introduction: msg('Pod {name} requests {size} and requires disk=ssd.'),
    spec: {
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [requirement('disk', 'ssd')],
          },
        },
      },
    },
  },
  {
    name: 'train',
    cpu: 1500,
    memory: 2048,
    constraintText: msg('tolerates the gpu taint'),
    introduction: msg('Pod {name} requests {size} and tolerates the gpu taint.'),
    spec: { tolerations: [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }] },
  },
];

/** A simulated Pod. Its request can change until it's bound to a node. */
export class Workload {
  /** The plugins that rejected it in its last scheduling attempt. */
  rejectedBy: ReadonlySet<PluginName> = new Set();

  constructor(
    readonly name: string,
    private readonly kind: WorkloadTemplate,
    public cpu = kind.cpu,
    public memory = kind.memory,
  ) {}

  get constraintText(): string {
    return t(this.kind.constraintText);
  }

  get introduction(): string {
    return t(this.kind.introduction, { name: this.name, size: this.size });
  }

  get pod(): Pod {
    const requests = { cpu: `${this.cpu}m`, memory: `${this.memory}Mi` };
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: this.name, namespace: 'default' },
      spec: {
        ...this.kind.spec,
        containers: [{ name: 'main', image: this.kind.name, resources: { requests } }],
      },
    };
  }

  /** Its request as a short string, such as `500m, 1024Mi`. */
  get size(): string {
    return joinItems([`${this.cpu}m`, `${this.memory}Mi`]);
  }

  scale(factor: number): void {
    this.cpu *= factor;
    this.memory *= factor;
  }
}

/** Creates a Pod from a random template. */
export function randomWorkload(number: number, random: Random): Workload {
  const template = templates[random.intn(templates.length)]!;
  return new Workload(`${template.name}-${number}`, template);
}
