import type { Namespace } from 'course/kit';
import { type LoadedImageInfo, normalizeImageName } from '#kubernetes-logic';
import { repositoryOf } from './manifest.ts';

/** One name of a loaded image, as the daemon describes it to the core. */
export interface LoadedImageName extends LoadedImageInfo {
  /** In the form of `normalizeImageName`. */
  readonly name: string;
  /** Whether the course supplies an image under this name too. */
  readonly hidesSupplied: boolean;
}

/**
 * The labels of the namespaces in which the course runs its own Pods. Those rely on the supplied
 * images, whatever the learner has loaded.
 */
const courseLabels = ['course/goal', 'course/scene', 'course/check'];

/** Decides which of its two sources a Pod's image comes from. */
export class LoadedImages {
  names: readonly LoadedImageName[] = [];
  readonly #getNamespace: (name: string) => Namespace | undefined;

  constructor(getNamespace: (name: string) => Namespace | undefined) {
    this.#getNamespace = getNamespace;
  }

  /** Returns undefined if the reference means a supplied image, or no image at all. */
  readonly find = (namespace = 'default', reference = ''): LoadedImageInfo | undefined => {
    const wanted = normalizeImageName(reference);
    const found = this.names.find((each) => listReferences(each).includes(wanted));
    if (!found || (found.hidesSupplied && this.#isCourseNamespace(namespace))) return undefined;
    const { id, digest, layers, user } = found;
    return { id, digest, layers, user };
  };

  #isCourseNamespace(name: string): boolean {
    const labels = this.#getNamespace(name)?.metadata?.labels ?? {};
    return courseLabels.some((label) => label in labels);
  }
}

function listReferences({ name, digest, id }: LoadedImageName): string[] {
  return [name, `${repositoryOf(name)}@${digest}`, `${repositoryOf(name)}@${id}`];
}
