import { type Expectations, keyOf, type Pod } from 'course/kit';

/** A call of the expectations, and the keys of Pods that it was given. */
interface Use {
  readonly method: keyof typeof deeds;
  readonly args: readonly [key: string, podKeys: unknown];
}

const deeds = {
  expectDeletions: 'expected the deletion of',
  deletionObserved: 'called deletionObserved for',
} as const;

/** Notes by which keys a controller names Pods to its expectations. */
export class PodKeys {
  private readonly uses: Use[] = [];

  constructor(private readonly pods: readonly Pod[]) {}

  watch(expectations: Expectations): Expectations {
    return {
      ...expectations,
      expectDeletions: (...args) => {
        this.uses.push({ method: 'expectDeletions', args });
        expectations.expectDeletions(...args);
      },
      deletionObserved: (...args) => {
        this.uses.push({ method: 'deletionObserved', args });
        expectations.deletionObserved(...args);
      },
    };
  }

  /** The first call that gave the name or uid of a Pod in place of its key, and a sentence about it. */
  findWrongKey(): { call: string; cause: string } | undefined {
    for (const { method, args } of this.uses)
      for (const used of [args[1]].flat().filter((each) => typeof each === 'string')) {
        const pod = this.pods.find(({ metadata }) =>
          [metadata?.name, metadata?.uid].includes(used),
        );
        if (!pod) continue;
        const key = keyOf({ metadata: { namespace: 'default', ...pod.metadata } });
        return {
          call: `expectations.${method}(${args.map((each) => JSON.stringify(each)).join(', ')})`,
          cause: `Rule 14: you ${deeds[method]} "${used}", but its key is "${key}"`,
        };
      }
    return undefined;
  }
}
