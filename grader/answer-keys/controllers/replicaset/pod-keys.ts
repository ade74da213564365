import { type Expectations, keyOf, type Pod } from 'course/kit';

/** Notes by which keys a controller names Pods to its expectations. */
export class PodKeys {
  private readonly used: (readonly [does: string, podKey: string])[] = [];

  constructor(private readonly pods: readonly Pod[]) {}

  watch(expectations: Expectations): Expectations {
    return {
      ...expectations,
      expectDeletions: (key, podKeys) => {
        expectations.expectDeletions(key, podKeys);
        for (const podKey of Array.isArray(podKeys) ? podKeys : [])
          this.used.push(['expect the deletion of', podKey]);
      },
      deletionObserved: (key, podKey) => {
        expectations.deletionObserved(key, podKey);
        this.used.push(['call deletionObserved for', podKey]);
      },
    };
  }

  /** The first Pod that was named by something else than its key, in a sentence. */
  tellWrongKey(): string | undefined {
    for (const [does, used] of this.used) {
      const pod = this.pods.find(({ metadata }) => [metadata?.name, metadata?.uid].includes(used));
      if (!pod || used === undefined) continue;
      const key = keyOf({ metadata: { namespace: 'default', ...pod.metadata } });
      return `Rule 14: you ${does} "${used}", but its key is "${key}"`;
    }
    return undefined;
  }
}
