import {
  type Client,
  type Clock,
  deepEqual,
  formatTime,
  type Stored,
  type Unstructured,
} from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { onAnyChange } from '#kubernetes-logic';
import { ignoreApiError } from '../../ignore-api-error.ts';
import type { Caches } from '../../manager/caches.ts';
import {
  autoUpdateAnnotation,
  mandatoryLevels,
  mandatorySchemas,
  suggestedLevels,
  suggestedSchemas,
} from './bootstrap.ts';
import { getLevelName } from './classify.ts';

type BootstrapObject = FlowSchema | PriorityLevelConfiguration;

const kinds = [
  ['prioritylevelconfigurations', mandatoryLevels, suggestedLevels],
  ['flowschemas', mandatorySchemas, suggestedSchemas],
] as const;

type Resource = (typeof kinds)[number][0];

/** The same interval as upstream. */
const restoreIntervalMs = 60_000;

/**
 * Restores the built-in FlowSchemas and priority levels every minute: missing ones are recreated,
 * mandatory ones are always reset, and suggested ones only while their auto-update annotation is
 * true. Also sets each schema's `Dangling` condition according to whether its level exists.
 * Upstream: kubernetes pkg/registry/flowcontrol/ensurer/strategy.go and apiserver
 * pkg/util/flowcontrol/apf_controller.go.
 */
export class FlowConfigEnsurer {
  readonly #caches: Caches;
  readonly #client: Client;
  readonly #clock: Clock;
  #nextRestoreAt = 0;
  #isDirty = true;

  constructor(caches: Caches, client: Client, clock: Clock) {
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    const markDirty = () => {
      this.#isDirty = true;
    };
    for (const [resource] of kinds) onAnyChange(caches.of(resource), markDirty);
  }

  turn(): void {
    if (this.#clock.now() >= this.#nextRestoreAt) {
      this.#nextRestoreAt = this.#clock.now() + restoreIntervalMs;
      for (const [resource, mandatory, suggested] of kinds)
        this.#restore(resource, mandatory, suggested);
      this.#caches.catchUp(kinds.map(([resource]) => resource));
    }
    if (!this.#isDirty) return;
    this.#isDirty = false;
    for (const schema of this.#caches.of('flowschemas').list())
      this.#updateDanglingCondition(schema);
  }

  #restore(
    resource: Resource,
    mandatory: readonly BootstrapObject[],
    suggested: readonly BootstrapObject[],
  ): void {
    for (const bootstrap of [...mandatory, ...suggested]) {
      const stored = this.#caches.of(resource).get('', bootstrap.metadata?.name ?? '');
      const updated = stored && resetToBootstrap(stored, bootstrap, mandatory.includes(bootstrap));
      if (!updated) ignoreApiError(() => this.#client.create(resource, { ...bootstrap }));
      else if (!deepEqual(updated, stored))
        ignoreApiError(() => this.#client.update(resource, updated));
    }
  }

  #updateDanglingCondition(stored: Stored<Unstructured>): void {
    const level = getLevelName(stored as FlowSchema);
    const exists = this.#caches.of('prioritylevelconfigurations').get('', level) !== undefined;
    const message = `This FlowSchema references the PriorityLevelConfiguration object named "${level}" ${exists ? 'and it exists' : 'but there is no such object'}`;
    const oldConditions = (stored as FlowSchema).status?.conditions ?? [];
    const [status, reason] = exists ? ['False', 'Found'] : ['True', 'NotFound'];
    const old = oldConditions.find(({ type }) => type === 'Dangling');
    if (old?.status === status && old.reason === reason && old.message === message) return;
    const lastTransitionTime = formatTime(this.#clock.now());
    const condition = { type: 'Dangling', status, lastTransitionTime, reason, message };
    const conditions = [...oldConditions.filter((each) => each !== old), condition];
    ignoreApiError(() =>
      this.#client.updateStatus('flowschemas', { ...stored, status: { conditions } }),
    );
  }
}

/**
 * Resets a stored object to its bootstrap spec. A suggested object without the auto-update
 * annotation is left alone, because a learner may have created it before the name became built in.
 */
function resetToBootstrap(
  stored: Stored<Unstructured>,
  bootstrap: BootstrapObject,
  isMandatory: boolean,
): Unstructured {
  const { metadata } = stored;
  if (!isMandatory && !/^(1|t|true)$/i.test(metadata.annotations?.[autoUpdateAnnotation] ?? ''))
    return stored;
  const annotations = { ...metadata.annotations, [autoUpdateAnnotation]: 'true' };
  const { exempt } = (stored as PriorityLevelConfiguration).spec ?? {};
  const spec = { ...bootstrap.spec, ...(exempt && metadata.name === 'exempt' && { exempt }) };
  return { ...stored, metadata: { ...metadata, annotations }, spec };
}
