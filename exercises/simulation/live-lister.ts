import type { KubernetesObject, Lister, Stored } from 'course/kit';

/** A lister that fetches the current objects on every call. */
export class LiveLister<T extends KubernetesObject> implements Lister<T> {
  constructor(private readonly getAll: () => readonly T[]) {}

  get(inNamespace: string, name: string): Stored<T> | undefined {
    return this.list(inNamespace).find(({ metadata }) => metadata.name === name);
  }

  list(inNamespace?: string): Stored<T>[] {
    const matchesNamespace = ({ metadata }: T) =>
      !inNamespace || metadata?.namespace === inNamespace;
    return this.getAll().filter(matchesNamespace) as Stored<T>[];
  }
}
