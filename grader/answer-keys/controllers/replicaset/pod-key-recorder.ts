import { type Expectations, keyOf, type Pod } from 'course/kit';

/** A call to the expectations, with the Pod keys that were passed. */
interface RecordedCall {
  readonly method: keyof typeof callDescriptions;
  readonly args: readonly [key: string, podKeys: unknown];
}

const callDescriptions = {
  expectDeletions: 'expected the deletion of',
  deletionObserved: 'called deletionObserved for',
} as const;

/**
 * Records the Pod keys that a controller passes to its expectations, to diagnose a wrong key
 * format.
 */
export class PodKeyRecorder {
  private readonly calls: RecordedCall[] = [];

  constructor(private readonly pods: readonly Pod[]) {}

  wrap(expectations: Expectations): Expectations {
    return {
      ...expectations,
      expectDeletions: (...args) => {
        this.calls.push({ method: 'expectDeletions', args });
        expectations.expectDeletions(...args);
      },
      deletionObserved: (...args) => {
        this.calls.push({ method: 'deletionObserved', args });
        expectations.deletionObserved(...args);
      },
    };
  }

  /**
   * Finds the first call that passed a Pod's name or uid instead of its key, and explains the
   * mistake.
   */
  explainWrongKey(): string | undefined {
    for (const { method, args } of this.calls)
      for (const passedKey of [args[1]].flat().filter((each) => typeof each === 'string')) {
        const pod = this.pods.find(({ metadata }) =>
          [metadata?.name, metadata?.uid].includes(passedKey),
        );
        if (!pod) continue;
        const key = keyOf({ metadata: { namespace: 'default', ...pod.metadata } });
        return `Your code ${callDescriptions[method]} "${passedKey}", but its key is "${key}"`;
      }
    return undefined;
  }
}
