import { describe, expect, it } from 'vitest';
import { fencePosts } from '#exercise/controllers/deployment-rollout';
import { attachCalls, batch, callAll } from '#suite';
import { describeCall, describeDeployment } from '../describe.ts';
import { createDeployment, type DeploymentOptions } from '../objects.ts';

/**
 * Checks the `maxSurge` and `maxUnavailable` that `fencePosts` returns for each row's Deployment.
 */
function expectFencePosts(
  rule: string,
  ...rows: [options: DeploymentOptions, maxSurge: number, maxUnavailable: number][]
): void {
  const outcomes = batch(
    fencePosts,
    rows.map(([options]) => [createDeployment(options)]),
  );
  for (const [i, [options, maxSurge, maxUnavailable]] of rows.entries()) {
    const line = describeDeployment(createDeployment(options));
    attachCalls(() => [describeCall('fencePosts(web)', [line])]);
    const outcome = outcomes[i]!;
    if ('error' in outcome) throw outcome.error;
    const note = hasReplacedZero(options, outcome.value)
      ? "Rule 1: A maxUnavailable of 0 isn't missing, so it doesn't default to 25%"
      : rule;
    expect(outcome.value, `${note}. Compared: the result of fencePosts`).toEqual({
      maxSurge,
      maxUnavailable,
    });
  }
}

/** Whether the result has the default maxUnavailable, although the Deployment sets it to 0. */
function hasReplacedZero(
  { replicas = 1, unavailable }: DeploymentOptions,
  result: unknown,
): boolean {
  const byDefault = Math.floor(replicas / 4);
  const received = (result as { maxUnavailable?: unknown } | undefined)?.maxUnavailable;
  return unavailable === 0 && byDefault > 1 && received === byDefault;
}

/** Tests `fencePosts`, which resolves maxSurge and maxUnavailable to Pod counts. */
export function testFencePosts(): void {
  describe('Surge and unavailability', () => {
    it('treats a number as a count of Pods', () => {
      expectFencePosts('Rule 1', [{ replicas: 10, surge: 3, unavailable: 2 }, 3, 2]);
    });

    it('rounds a maxSurge percentage up and a maxUnavailable percentage down', () => {
      expectFencePosts(
        'Rule 1',
        [{ replicas: 10, surge: '25%', unavailable: '25%' }, 3, 2],
        [{ replicas: 10, surge: '39%', unavailable: '39%' }, 4, 3],
        [{ replicas: 4, surge: '150%', unavailable: '50%' }, 6, 2],
        [{ replicas: 3, surge: '1%', unavailable: '99%' }, 1, 2],
      );
    });

    it("doesn't turn a floating-point error into an extra Pod", () => {
      expectFencePosts(
        'Rule 1: Both percentages come to a whole number of Pods, so nothing should be rounded',
        [{ replicas: 100, surge: '7%', unavailable: '29%' }, 7, 29],
        [{ replicas: 100, surge: '14%', unavailable: '57%' }, 14, 57],
      );
    });

    it('defaults a missing limit to 25%', () => {
      expectFencePosts(
        'Rule 1',
        [{ replicas: 10 }, 3, 2],
        [{ replicas: 10, surge: 1 }, 1, 2],
        [{ replicas: 10, unavailable: 1 }, 3, 1],
      );
      expectFencePosts(
        'Rule 1: A limit of 0 is an ordinary number, not a missing one, so maxSurge must stay 0. Only maxUnavailable gets the default here',
        [{ replicas: 10, surge: 0 }, 0, 2],
      );
    });

    it('allows one unavailable Pod if both limits are 0, so that the rollout can start', () => {
      expectFencePosts(
        'Rule 2: Both limits work out to 0 Pods',
        [{ replicas: 10, surge: 0, unavailable: 0 }, 0, 1],
        [{ replicas: 3, surge: '0%', unavailable: '10%' }, 0, 1],
      );
      expectFencePosts(
        'Rules 1 and 2: This is the ordinary case: 1% of 3 rounds up to a maxSurge of 1, so only one limit is 0, and it stays 0',
        [{ replicas: 3, surge: '1%', unavailable: 0 }, 1, 0],
      );
    });

    it('defaults replicas to 1', () => {
      expectFencePosts('Rule 1: The desired count defaults to 1, and 25% of that is 0.25', [
        {},
        1,
        0,
      ]);
    });

    it('caps maxUnavailable at the desired count', () => {
      expectFencePosts('Rule 2', [{ replicas: 5, surge: 1, unavailable: 10 }, 1, 5]);
      expectFencePosts(
        "Rule 2: The desired count is 0, which isn't the same as missing, and the cap applies last",
        [{ replicas: 0, surge: 1, unavailable: 10 }, 1, 0],
        [{ replicas: 0, surge: 0, unavailable: 0 }, 0, 0],
      );
    });

    it("uses the Deployment's current values on every call", () => {
      const scaleTo = (replicas: number) => {
        const { spec, metadata } = createDeployment({ replicas });
        const strategy = { type: 'RollingUpdate' };
        return [
          {
            spec: { ...spec, strategy },
            metadata: { ...metadata, uid: 'uid-web', generation: replicas },
          },
        ];
      };
      const results = callAll(
        [4, 8].map((replicas) => ({ on: fencePosts, args: scaleTo(replicas) })),
      );
      expect(
        results[0],
        'Rule 1: This is the ordinary case, before any change. The strategy has no rollingUpdate, so both limits are 25% of 4 Pods',
      ).toEqual({
        maxSurge: 1,
        maxUnavailable: 1,
      });
      expect(results[1], 'Rule 1: The same Deployment is scaled from 4 Pods to 8').toEqual({
        maxSurge: 2,
        maxUnavailable: 2,
      });
    });

    it('returns 0 for both limits with Recreate', () => {
      expectFencePosts('Rule 3', [{ replicas: 10, recreate: true }, 0, 0]);
      const changed = createDeployment({ replicas: 10, surge: 3, unavailable: 2 });
      changed.spec!.strategy!.type = 'Recreate';
      expect(
        fencePosts(changed),
        'Rule 3: The strategy is Recreate, although rollingUpdate is still set',
      ).toEqual({
        maxSurge: 0,
        maxUnavailable: 0,
      });
    });
  });
}
