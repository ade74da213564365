import type { ReleaseObject, UpgradePlan } from 'course/kit';
import { findKindType, getPatchSchema } from '#apimachinery';
import type { ClusterApi } from '../cluster/cluster-api.ts';
import type { KnownKinds } from '../cluster/known-kinds.ts';
import { isOwnedBy, markObject, type ReleaseName, refuseObject } from './ownership.ts';
import { upgradePatch } from './upgrade-patch.ts';

/** What became of an object. */
export interface ObjectOutcome {
  readonly did: 'created' | 'changed' | 'unchanged' | 'deleted' | 'kept';
  readonly kind: string;
  readonly name: string;
}

/** As Helm 4 does it: a field that does not exist is an error, so that a typing error is found. */
const strict = '?fieldValidation=Strict';

/** Does what the plan says, as the admin. */
export class PlanWorker {
  readonly #api: ClusterApi;
  readonly #kinds: KnownKinds;
  readonly #release: ReleaseName;
  /** What is done so far. */
  readonly outcomes: ObjectOutcome[] = [];

  constructor(api: ClusterApi, kinds: KnownKinds, release: ReleaseName) {
    this.#api = api;
    this.#kinds = kinds;
    this.#release = release;
  }

  /** Rejects with HelmError if an object is there already, and is not this release's. */
  async check({ created, changed }: UpgradePlan): Promise<void> {
    for (const object of [...created, ...changed.map(({ to }) => to)]) {
      const live = await this.#find(object);
      if (live && !isOwnedBy(live, this.#release)) throw refuseObject(live);
    }
  }

  async carryOut({ created, changed, deleted }: UpgradePlan): Promise<void> {
    for (const object of created) await this.#bring(object, object);
    for (const { from, to } of changed) await this.#bring(from, to);
    for (const object of deleted) await this.#delete(object);
  }

  /** Also creates what somebody has deleted, and takes over what a failed installation has left. */
  async #bring(from: ReleaseObject, to: ReleaseObject): Promise<void> {
    const [old, wanted] = [from, to].map((object) => markObject(object, this.#release));
    const live = await this.#find(to);
    if (!live) {
      await this.#api.request({
        method: 'POST',
        url: `${this.#kinds.urlOf(to, 'all')}${strict}`,
        body: wanted!,
      });
      return this.#note('created', to);
    }
    const type = findKindType(to.apiVersion!, to.kind!);
    const patched = await this.#api.request({
      method: 'PATCH',
      url: `${this.#kinds.urlOf(to)}${strict}`,
      type: type ? 'strategic-merge-patch+json' : 'merge-patch+json',
      body: upgradePatch(old!, wanted!, type && getPatchSchema(type)),
    });
    const isSame = patched?.metadata.resourceVersion === live.metadata.resourceVersion;
    this.#note(isSame ? 'unchanged' : 'changed', to);
  }

  /** Leaves an object alone that somebody has created anew under this name. */
  async #delete(object: ReleaseObject): Promise<void> {
    const live = this.#kinds.has(object) ? await this.#find(object) : undefined;
    if (!live || !isOwnedBy(live, this.#release)) return;
    const body = { propagationPolicy: 'Background' };
    const url = this.#kinds.urlOf(object);
    await this.#api.request({ method: 'DELETE', url, body });
    this.#note('deleted', object);
  }

  #find(object: ReleaseObject): Promise<ReleaseObject | undefined> {
    return this.#api.request({ method: 'GET', url: this.#kinds.urlOf(object) });
  }

  #note(did: ObjectOutcome['did'], { kind = '', metadata }: ReleaseObject): void {
    this.outcomes.push({ did, kind, name: metadata.name! });
  }
}
