import type { Namespace } from 'course/kit';
import { type LoadedImageInfo, normalizeImageName, suggestLoading } from '#kubernetes-logic';
import { repositoryOf } from './manifest.ts';

/** One name of a loaded image, as the daemon describes it to the core. */
export interface LoadedImageName extends LoadedImageInfo {
  /** In the form of `normalizeImageName`. */
  readonly name: string;
  /** Whether the course supplies an image in this repository too. */
  readonly hidesSupplied: boolean;
}

/**
 * The labels of the namespaces in which the course runs its own Pods. Those rely on the supplied
 * images, whatever the learner has loaded.
 */
const courseLabels = ['course/goal', 'course/scene', 'course/check'];

/**
 * Decides which of its two sources a Pod's image comes from. A loaded image owns its repository, so
 * that a mistyped tag fails instead of running a supplied program.
 */
export class LoadedImages {
  names: readonly LoadedImageName[] = [];
  readonly #getNamespace: (name: string) => Namespace | undefined;

  constructor(getNamespace: (name: string) => Namespace | undefined) {
    this.#getNamespace = getNamespace;
  }

  /** Returns undefined if the reference means a supplied image, or no image at all. */
  readonly find = (namespace = 'default', reference = ''): LoadedImageInfo | undefined => {
    const wanted = normalizeImageName(reference);
    const owners = this.#listOwners(namespace, reference);
    const found = owners.find((each) => listReferences(each).includes(wanted));
    if (!found) return undefined;
    const { id, digest, layers, user } = found;
    return { id, digest, layers, user };
  };

  /** Returns whether the reference's repository is loaded, so that no supplied image can run. */
  owns(namespace = 'default', reference = ''): boolean {
    return this.#listOwners(namespace, reference).length > 0;
  }

  /** Says what to do if the reference's repository is loaded, but not with this tag or digest. */
  explainMissingTag(namespace = 'default', reference = ''): string | undefined {
    const owners = this.#listOwners(namespace, reference);
    if (owners.length === 0 || this.find(namespace, reference)) return undefined;
    const names = owners.map(({ name }) => name).sort();
    const advice = `You've loaded ${names.join(', ')}, but not ${reference}. ${suggestLoading(reference)}`;
    if (!owners[0]!.hidesSupplied) return advice;
    const commands = names.map((name) => `\`npx course cluster load --remove ${name}\``);
    return `${advice}. To use the course's supplied image instead, run ${commands.join(' and ')}`;
  }

  /** Lists the loaded names in the reference's repository that apply to this namespace. */
  #listOwners(namespace: string, reference: string): LoadedImageName[] {
    const repository = repositoryOf(normalizeImageName(reference));
    return this.names
      .filter(({ name }) => repositoryOf(name) === repository)
      .filter(({ hidesSupplied }) => !hidesSupplied || !this.#isCourseNamespace(namespace));
  }

  #isCourseNamespace(name: string): boolean {
    const labels = this.#getNamespace(name)?.metadata?.labels ?? {};
    return courseLabels.some((label) => label in labels);
  }
}

function listReferences({ name, digest, id }: LoadedImageName): string[] {
  return [name, `${repositoryOf(name)}@${digest}`, `${repositoryOf(name)}@${id}`];
}
