import type { Pod, Random } from 'course/kit';

/** A template for Pods. `constraintText` describes its scheduling constraint. */
interface WorkloadTemplate {
  readonly name: string;
  readonly cpu: number;
  readonly memory: number;
  readonly constraintText: string;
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
    constraintText: 'prefers zone eu-1',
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
  { name: 'api', cpu: 1000, memory: 1024, constraintText: 'can run anywhere', spec: {} },
  {
    name: 'db',
    cpu: 1000,
    memory: 3072,
    constraintText: 'requires disk=ssd',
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
    constraintText: 'tolerates the gpu taint',
    spec: { tolerations: [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }] },
  },
];

/** A simulated Pod. Its request can change until it's bound to a node. */
export class Workload {
  /** The plugins that rejected it in its last scheduling attempt. */
  rejectedBy: ReadonlySet<string> = new Set();

  constructor(
    readonly name: string,
    private readonly kind: WorkloadTemplate,
    public cpu = kind.cpu,
    public memory = kind.memory,
  ) {}

  get constraintText(): string {
    return this.kind.constraintText;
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
    return `${this.cpu}m, ${this.memory}Mi`;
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
