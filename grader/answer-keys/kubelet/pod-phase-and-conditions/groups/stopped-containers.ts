import { describe, it } from 'vitest';
import { type Case, expectPhases, forAllPolicies } from '../expect-phases.ts';
import { type Scenario, type StateShorthand, terminatedWith } from '../pods.ts';

export function testStoppedContainers(): void {
  describe('Stopped containers', () => {
    it('is Succeeded when all containers have succeeded, unless the policy is Always (rule 5)', () => {
      expectPhases([
        [{ policy: 'Never', main: { app: 'ended 0', log: 'ended 0' } }, 'Succeeded'],
        [{ policy: 'OnFailure', main: { app: 'ended 0', log: 'ended 0' } }, 'Succeeded'],
      ]);
    });

    it('is Running when all containers have stopped, with Always or no policy (rule 4)', () => {
      expectPhases([
        [{ policy: 'Always', main: { app: 'ended 0' } }, 'Running'],
        [{ policy: 'Always', main: { app: 'ended 1', log: 'ended 0' } }, 'Running'],
        [{ main: { app: 'ended 0' } }, 'Running'],
      ]);
    });

    it('is Failed after a failure with Never, but not with OnFailure (rule 5)', () => {
      expectPhases([
        [{ policy: 'Never', main: { app: 'ended 1', log: 'ended 0' } }, 'Failed'],
        [{ policy: 'OnFailure', main: { app: 'ended 1', log: 'ended 0' } }, 'Running'],
      ]);
    });

    it('treats every nonzero exit code as a failure (rules 1, 5)', () => {
      const codes = [2, 137, 255, -1, 2 ** 32 - 1];
      expectPhases(
        codes.map(
          (code): Case => [
            { policy: 'Never', main: { app: 'ended' }, app: { state: terminatedWith(code) } },
            'Failed',
          ],
        ),
      );
    });

    it('looks only at the latest exit code, however many restarts came before (rules 1, 5)', () => {
      const policy = 'OnFailure';
      const restarted = (code: number) => ({ restartCount: 200, lastState: terminatedWith(code) });
      const killed = { state: { terminated: { exitCode: 0, reason: 'OOMKilled' } } };
      expectPhases([
        [{ policy, main: { app: 'ended 0' }, app: restarted(1) }, 'Succeeded'],
        [{ policy, main: { app: 'ended 1' }, app: restarted(0) }, 'Running'],
        [{ policy, main: { app: 'waits after 1' }, app: restarted(1) }, 'Running'],
        [{ policy, main: { app: 'ended' }, app: killed }, 'Succeeded'],
      ]);
    });

    it('checks every one of many containers (rules 2, 5)', () => {
      const many = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`app${i}`, 'ended 0']));
      expectPhases([
        [{ policy: 'Never', main: many as Scenario['main'] & object }, 'Succeeded'],
        [
          { policy: 'Never', main: { ...many, app11: 'ended 1' } as Scenario['main'] & object },
          'Failed',
        ],
      ]);
    });

    it('is Running during a crash loop, because the container will restart (rules 1, 4, 5)', () => {
      expectPhases([
        [{ main: { app: 'waits after 1' } }, 'Running'],
        [{ policy: 'OnFailure', main: { app: 'waits after 1' } }, 'Running'],
      ]);
    });

    it("doesn't count a container waiting to restart as succeeded, even after exit code 0 (rules 1, 5)", () => {
      expectPhases([
        [{ policy: 'OnFailure', main: { app: 'waits after 0' } }, 'Running'],
        [{ policy: 'Never', main: { app: 'waits after 0' } }, 'Failed'],
      ]);
    });

    it('is Succeeded or Failed when ended is true, whatever the policy (rule 6)', () => {
      const failures: StateShorthand[] = ['ended 1', 'waits after 0', 'waits after 1'];
      expectPhases(
        [
          ...forAllPolicies({ app: 'ended 0', log: 'ended 0' }, 'Succeeded'),
          ...forAllPolicies({ app: 'ended 1', log: 'ended 0' }, 'Failed'),
          ...failures.flatMap((app): Case[] => forAllPolicies({ app }, 'Failed')),
        ],
        true,
      );
    });

    it('relies only on ended to know that the Pod was stopped permanently (rules 4 to 6)', () => {
      expectPhases([
        [{ isBeingDeleted: true, main: { app: 'ended 0' } }, 'Running'],
        [{ isBeingDeleted: true, policy: 'OnFailure', main: { app: 'ended 1' } }, 'Running'],
      ]);
    });

    it('gives running and unstarted containers precedence over ended (rules 2, 3, 6)', () => {
      expectPhases(
        [
          ...forAllPolicies({ app: 'ended 0', log: 'runs' }, 'Running'),
          ...forAllPolicies({ app: 'ended 0', log: 'waits' }, 'Pending'),
        ],
        true,
      );
    });
  });
}
