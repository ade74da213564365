import {
  type Client,
  type Clock,
  deepEqual,
  formatTime,
  type Stored,
  type Unstructured,
} from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import type { Caches } from '../../manager/caches.ts';
import { unlessRefused } from '../../unless-refused.ts';
import {
  autoUpdate,
  mandatoryLevels,
  mandatorySchemas,
  suggestedLevels,
  suggestedSchemas,
} from './bootstrap.ts';
import { levelOf } from './classify.ts';

type Wanted = FlowSchema | PriorityLevelConfiguration;

const kinds = [
  ['prioritylevelconfigurations', mandatoryLevels, suggestedLevels],
  ['flowschemas', mandatorySchemas, suggestedSchemas],
] as const;

type Resource = (typeof kinds)[number][0];

/** As long as upstream. */
const pauseMs = 60_000;

/**
 * Keeps the FlowSchemas and priority levels that each cluster has, and tells each schema whether its level exists.
 * Upstream: kubernetes pkg/registry/flowcontrol/ensurer/strategy.go and apiserver pkg/util/flowcontrol/apf_controller.go.
 */
export class FlowObjects {
  readonly #caches: Caches;
  readonly #client: Client;
  readonly #clock: Clock;
  #next = 0;
  #hasNews = true;

  constructor(caches: Caches, client: Client, clock: Clock) {
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    const note = () => {
      this.#hasNews = true;
    };
    for (const [resource] of kinds)
      caches.of(resource).addEventHandler({ onAdd: note, onUpdate: note, onDelete: note });
  }

  turn(): void {
    if (this.#clock.now() >= this.#next) {
      this.#next = this.#clock.now() + pauseMs;
      for (const [resource, mandatory, suggested] of kinds)
        this.#restore(resource, mandatory, suggested);
      this.#caches.catchUp(kinds.map(([resource]) => resource));
    }
    if (!this.#hasNews) return;
    this.#hasNews = false;
    for (const schema of this.#caches.of('flowschemas').list()) this.#tellDangling(schema);
  }

  #restore(resource: Resource, mandatory: readonly Wanted[], suggested: readonly Wanted[]): void {
    for (const wanted of [...mandatory, ...suggested]) {
      const stored = this.#caches.of(resource).get('', wanted.metadata?.name ?? '');
      const next = stored && revise(stored, wanted, mandatory.includes(wanted));
      if (!next) unlessRefused(() => this.#client.create(resource, { ...wanted }));
      else if (!deepEqual(next, stored)) unlessRefused(() => this.#client.update(resource, next));
    }
  }

  #tellDangling(stored: Stored<Unstructured>): void {
    const level = levelOf(stored as FlowSchema);
    const exists = this.#caches.of('prioritylevelconfigurations').get('', level) !== undefined;
    const message = `This FlowSchema references the PriorityLevelConfiguration object named "${level}" ${exists ? 'and it exists' : 'but there is no such object'}`;
    const before = (stored as FlowSchema).status?.conditions ?? [];
    const [status, reason] = exists ? ['False', 'Found'] : ['True', 'NotFound'];
    const old = before.find(({ type }) => type === 'Dangling');
    if (old?.status === status && old.reason === reason && old.message === message) return;
    const lastTransitionTime = formatTime(this.#clock.now());
    const condition = { type: 'Dangling', status, lastTransitionTime, reason, message };
    const conditions = [...before.filter((each) => each !== old), condition];
    unlessRefused(() =>
      this.#client.updateStatus('flowschemas', { ...stored, status: { conditions } }),
    );
  }
}

/** An object without the annotation stays as it is, because a learner can have created it before the cluster had this name. */
function revise(stored: Stored<Unstructured>, wanted: Wanted, isMandatory: boolean): Unstructured {
  const { metadata } = stored;
  if (!isMandatory && !/^(1|t|true)$/i.test(metadata.annotations?.[autoUpdate] ?? ''))
    return stored;
  const annotations = { ...metadata.annotations, [autoUpdate]: 'true' };
  const { exempt } = (stored as PriorityLevelConfiguration).spec ?? {};
  const spec = { ...wanted.spec, ...(exempt && metadata.name === 'exempt' && { exempt }) };
  return { ...stored, metadata: { ...metadata, annotations }, spec };
}
