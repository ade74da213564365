import {
  type Device,
  type DeviceAttribute,
  type DeviceClaim,
  type DeviceClass,
  type DeviceId,
  type DeviceRequest,
  type ExactDeviceRequest,
  type Random,
  type ResourceSlice,
  seededRandom,
} from 'course/kit';

/** One Pod's claims, and the devices of the only node that it may run on. */
export interface Scenario {
  /** The name of both the Pod and the node. */
  readonly name: string;
  readonly slices: readonly ResourceSlice[];
  readonly allocated: readonly DeviceId[];
  readonly claims: readonly DeviceClaim[];
}

/**
 * `exact` is what the exercise covers. `full` adds what the cluster handles around it:
 * alternatives, `All`, admin access, node selectors, and stale or incomplete pools.
 */
export type FeatureSet = 'exact' | 'full';

const gpu = 'gpu.example.com';
const nic = 'nic.example.com';

export const classes: readonly DeviceClass[] = [
  { metadata: { name: 'any' }, spec: {} },
  {
    metadata: { name: 'gpu' },
    spec: { selectors: [{ cel: { expression: `device.driver == '${gpu}'` } }] },
  },
];

/** None of these can fail, because which devices upstream evaluates depends on Go's map order. */
const expressions = [
  "device.attributes[device.driver].model == 'large'",
  "device.attributes['example.com'].?numaNode.orValue(0) != 1",
  "device.capacity[device.driver].memory.compareTo(quantity('40Gi')) >= 0",
  "device.attributes[device.driver].release.isGreaterThan(semver('1.9.0'))",
  `cel.bind(gpu, device.attributes['${gpu}'], !has(gpu.model) || gpu.model.matches('^s'))`,
];

/** Some values differ only in their type, which `matchAttribute` must tell apart. */
const numaNodes: readonly DeviceAttribute[] = [
  { int: 0 },
  { int: 0 },
  { int: 1 },
  { int: 1 },
  { string: '1' },
];
const links: readonly DeviceAttribute[] = [
  { bool: false },
  { int: 0 },
  { string: '1.0.0' },
  { version: '1.0.0' },
];
const matchAttributes = [
  'example.com/numaNode',
  'example.com/numaNode',
  'example.com/link',
  `${gpu}/model`,
];

/** Each scenario's name ends with its seed. */
export function generateScenarios(features: FeatureSet, count: number): Scenario[] {
  return Array.from({ length: count }, (_, seed) =>
    new ScenarioGenerator(features, seed).generate(),
  );
}

class ScenarioGenerator {
  readonly #name: string;
  readonly #random: Random;
  readonly #isFull: boolean;

  constructor(features: FeatureSet, seed: number) {
    this.#name = `${features}-${seed}`;
    this.#random = seededRandom(seed);
    this.#isFull = features === 'full';
  }

  generate(): Scenario {
    // The names repeat, so a device is only identified by driver, pool and name together.
    const slices = [
      ...this.#pool(gpu, 'a'),
      ...this.#pool(gpu, 'b'),
      ...(this.#chance(0.6) ? this.#pool(nic, 'a') : []),
    ];
    const allocated = slices
      .flatMap(({ spec: { driver, pool, devices = [] } }) =>
        devices.map(({ name }) => ({ driver, pool: pool.name, device: name })),
      )
      .filter(() => this.#chance(0.15));
    return { name: this.#name, slices, allocated, claims: this.#upTo(2, () => this.#claim()) };
  }

  #pool(driver: string, suffix: string): ResourceSlice[] {
    const deviceLists = this.#upTo(2, (i) =>
      this.#upTo(3, (j) => this.#device(`device-${i}-${j}`, driver)),
    );
    const resourceSliceCount = deviceLists.length + Number(this.#extra(0.1));
    const nodes = this.#nodes();
    return deviceLists.map((devices) => {
      const pool = {
        name: `${this.#name}/${suffix}`,
        generation: this.#extra(0.1) ? 1 : 2,
        resourceSliceCount,
      };
      return { spec: { driver, pool, devices, ...nodes } };
    });
  }

  #nodes(): Pick<ResourceSlice['spec'], 'nodeName' | 'nodeSelector'> {
    const nodeName = this.#extra(0.05) ? 'elsewhere' : this.#name;
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: [nodeName] }];
    return this.#extra(0.1)
      ? { nodeSelector: { nodeSelectorTerms: [{ matchFields }] } }
      : { nodeName };
  }

  #device(name: string, driver: string): Device {
    const attributes = {
      [this.#pick(['model', `${driver}/model`])]: { string: this.#pick(['small', 'large']) },
      release: { version: this.#pick(['1.9.0-rc.1', '1.10.0', '2.0.0']) },
      'example.com/link': this.#pick(links),
      ...(this.#chance(0.9) && { 'example.com/numaNode': this.#pick(numaNodes) }),
    };
    return {
      name,
      attributes,
      capacity: { memory: { value: this.#pick(['40G', '40Gi', '80Gi']) } },
    };
  }

  #claim(): DeviceClaim {
    const requests = this.#upTo(2, (i) => this.#request(`request-${i}`));
    // If a constraint fails for `All`, upstream aborts instead of backtracking, so its outcome
    // depends on the order in which it tried the pools.
    const alternatives = requests.flatMap<ExactDeviceRequest>(
      ({ exactly, firstAvailable }) => firstAvailable ?? exactly!,
    );
    if (alternatives.some(({ allocationMode }) => allocationMode === 'All')) return { requests };
    const names = requests.flatMap(({ name, firstAvailable = [] }) => [
      name,
      ...firstAvailable.map((each) => `${name}/${each.name}`),
    ]);
    const constraints = this.#upTo(2, () => ({
      requests: names.filter(() => this.#chance(0.4)),
      matchAttribute: this.#pick(matchAttributes),
    }));
    return { requests, constraints: constraints.filter(() => this.#chance(0.65)) };
  }

  #request(name: string): DeviceRequest {
    if (this.#extra(0.35))
      return {
        name,
        firstAvailable: this.#upTo(3, (i) => ({ name: `option-${i}`, ...this.#exactly() })),
      };
    return {
      name,
      exactly: { ...this.#exactly(), ...(this.#extra(0.3) && { adminAccess: true }) },
    };
  }

  #exactly(): ExactDeviceRequest {
    const isAll = this.#extra(0.15);
    const selectors = this.#upTo(2, () => ({ cel: { expression: this.#pick(expressions) } }));
    return {
      deviceClassName: this.#pick(['any', 'any', 'gpu']),
      selectors: selectors.filter(() => isAll || this.#chance(0.3)),
      ...(isAll ? { allocationMode: 'All' } : { count: this.#pick([1, 1, 2, 2, 3]) }),
    };
  }

  /** Creates between 1 and `max` items. */
  #upTo<T>(max: number, create: (index: number) => T): T[] {
    return Array.from({ length: 1 + this.#random.intn(max) }, (_, i) => create(i));
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.intn(choices.length)]!;
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability;
  }

  /** Decides whether to use a feature that only the full set has. */
  #extra(probability: number): boolean {
    return this.#isFull && this.#chance(probability);
  }
}
