import type { ReleaseObject, UpgradePlan } from 'course/kit';
import { findKindType, getPatchSchema } from '#apimachinery';
import type { ClusterApi } from '../cluster/cluster-api.ts';
import type { KnownKinds } from '../cluster/known-kinds.ts';
import {
  isOwnedBy,
  ownershipConflictError,
  type ReleaseName,
  withOwnershipMetadata,
} from './ownership.ts';
import { createUpgradePatch } from './upgrade-patch.ts';

/** What an install, upgrade or uninstall did to one object. */
export interface ObjectOutcome {
  readonly action: 'created' | 'changed' | 'unchanged' | 'deleted' | 'kept';
  readonly kind: string;
  readonly name: string;
}

/** As in Helm 4, an unknown field is an error, which catches typos. */
const strictValidationQuery = '?fieldValidation=Strict';

/** Applies an upgrade plan (the objects to create, change and delete) as the cluster admin. */
export class PlanExecutor {
  readonly #api: ClusterApi;
  readonly #kinds: KnownKinds;
  readonly #release: ReleaseName;
  /** The operations completed so far. */
  readonly outcomes: ObjectOutcome[] = [];

  constructor(api: ClusterApi, kinds: KnownKinds, release: ReleaseName) {
    this.#api = api;
    this.#kinds = kinds;
    this.#release = release;
  }

  /** Rejects with HelmError if an object already exists and doesn't belong to this release. */
  async checkOwnership({ created, changed }: UpgradePlan): Promise<void> {
    for (const object of [...created, ...changed.map(({ to }) => to)]) {
      const live = await this.#getLive(object);
      if (live && !isOwnedBy(live, this.#release)) throw ownershipConflictError(live);
    }
  }

  async execute({ created, changed, deleted }: UpgradePlan): Promise<void> {
    for (const object of created) await this.#apply(object, object);
    for (const { from, to } of changed) await this.#apply(from, to);
    for (const object of deleted) await this.#delete(object);
  }

  /**
   * Creates or patches an object. This also recreates deleted objects and adopts those left behind
   * by a failed install.
   */
  async #apply(from: ReleaseObject, to: ReleaseObject): Promise<void> {
    const [original, desired] = [from, to].map((object) =>
      withOwnershipMetadata(object, this.#release),
    );
    const live = await this.#getLive(to);
    if (!live) {
      await this.#api.request({
        method: 'POST',
        url: `${this.#kinds.urlOf(to, 'all')}${strictValidationQuery}`,
        body: desired!,
      });
      return this.#recordOutcome('created', to);
    }
    const type = findKindType(to.apiVersion!, to.kind!);
    const patched = await this.#api.request({
      method: 'PATCH',
      url: `${this.#kinds.urlOf(to)}${strictValidationQuery}`,
      type: type ? 'strategic-merge-patch+json' : 'merge-patch+json',
      body: createUpgradePatch(original!, desired!, type && getPatchSchema(type)),
    });
    const isUnchanged = patched?.metadata.resourceVersion === live.metadata.resourceVersion;
    this.#recordOutcome(isUnchanged ? 'unchanged' : 'changed', to);
  }

  /** Skips the object if someone else has recreated it under the same name. */
  async #delete(object: ReleaseObject): Promise<void> {
    const live = this.#kinds.has(object) ? await this.#getLive(object) : undefined;
    if (!live || !isOwnedBy(live, this.#release)) return;
    const body = { propagationPolicy: 'Background' };
    const url = this.#kinds.urlOf(object);
    await this.#api.request({ method: 'DELETE', url, body });
    this.#recordOutcome('deleted', object);
  }

  #getLive(object: ReleaseObject): Promise<ReleaseObject | undefined> {
    return this.#api.request({ method: 'GET', url: this.#kinds.urlOf(object) });
  }

  #recordOutcome(action: ObjectOutcome['action'], { kind = '', metadata }: ReleaseObject): void {
    this.outcomes.push({ action, kind, name: metadata.name! });
  }
}
