import { describe, it } from 'vitest';
import { claim, dataClaim, dataClaimRef, serverError, volume } from '../objects.ts';
import { expectAccepted, expectClaims, expectSync, expectVolumes } from './assertions.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests a volume's phase and reclaim policy, especially after its claim is deleted. In the
 * builders' options, `claim` is a volume's claimRef and `on` is a claim's volumeName. Results use
 * the same links: `Released for data` is a Released volume whose claimRef names `data`, and
 * `Bound on disk` is a claim bound to `disk`.
 */
export function testDeletedClaims(): void {
  describe('Deleted claims', () => {
    it('marks a volume Released when its claim is gone, and keeps the claimRef (rule 16)', () => {
      const world = createWorld({
        volumes: [volume('disk', '5Gi', { policy: 'Retain', claim: dataClaimRef })],
      });
      world.sync();
      expectVolumes(world, { disk: 'Released for data' });
    });

    it('deletes a volume only if its policy is Delete (rule 16)', () => {
      const volumes = [
        volume('keep', '5Gi', { policy: 'Retain', claim: dataClaimRef }),
        volume('temp', '5Gi', { policy: 'Delete', claim: dataClaimRef }),
        volume('no-policy', '5Gi', { claim: dataClaimRef }),
        volume('aged', '5Gi', { policy: 'Recycle', claim: dataClaimRef }),
      ];
      const world = createWorld({ volumes });
      expectAccepted(
        world,
        () =>
          'Only the volume "temp" has the policy Delete. It has no namespace, and needs one request: its deletion',
      );
      expectVolumes(world, {
        keep: 'Released for data',
        'no-policy': 'Released for data',
        aged: 'Released for data',
      });
    });

    it('throws from sync if the apiserver rejects the deletion (rule 16)', () => {
      const world = createWorld({
        volumes: [volume('temp', '5Gi', { policy: 'Delete', claim: dataClaimRef })],
      });
      world.fail({ verb: 'delete', resource: 'persistentvolumes', error: serverError });
      expectSync(world, 'The apiserver rejects the deletion').toBe('etcd is unavailable');
    });

    it('marks a volume Available until a claim takes it (rule 14)', () => {
      const volumes = [
        volume('free', '1Gi', { phase: 'Pending' }),
        volume('given-back', '1Gi', { phase: 'Released' }),
        volume('promised', '1Gi', { claim: { name: 'later' }, policy: 'Delete' }),
      ];
      const world = createWorld({ volumes });
      world.sync();
      expectVolumes(world, {
        free: 'Available',
        'given-back': 'Available',
        promised: 'Available for later',
      });
    });

    it('marks a volume Bound while its claim exists, whatever its policy (rule 15)', () => {
      const volumes = [volume('disk', '5Gi', { claim: dataClaimRef, policy: 'Delete' })];
      const world = createWorld({
        volumes,
        claims: [claim('data', '3Gi', { on: 'disk', phase: 'Bound' })],
      });
      world.sync();
      expectVolumes(world, { disk: 'Bound for data' });
    });

    it('marks a volume Bound even before its claim points to it (rule 15)', () => {
      const volumes = [volume('disk', '5Gi', { claim: dataClaimRef, policy: 'Delete' })];
      const world = createWorld({ volumes, claims: [dataClaim] });
      world.sync();
      expectVolumes(world, { disk: 'Bound for data' }, 'That claim has no volumeName yet');
    });

    it('treats a claim that is being deleted as still existing (rule 15)', () => {
      const terminating = claim('data', '3Gi', { on: 'disk', phase: 'Bound', isTerminating: true });
      const volumes = [volume('disk', '5Gi', { claim: dataClaimRef, policy: 'Delete' })];
      const world = createWorld({ volumes, claims: [terminating] });
      world.sync();
      expectVolumes(world, { disk: 'Bound for data' });
    });

    it("doesn't give the old data to a new claim with the same name (rules 7 and 15)", () => {
      const old = { name: 'data', uid: 'uid-old' };
      const volumes = [volume('disk', '5Gi', { claim: old, policy: 'Retain', phase: 'Bound' })];
      const world = createWorld({ volumes, claims: [dataClaim] });
      world.sync();
      expectVolumes(world, { disk: 'Released for data' });
      expectClaims(world, 'Rules 16 and 7: The only volume still belongs to the old claim').toEqual(
        { data: 'Pending' },
      );
    });

    it("releases only the deleted claim's volume among several (rules 15 and 16)", () => {
      const volumes = ['a', 'b', 'c'].map((name) =>
        volume(`disk-${name}`, '5Gi', { claim: { name, uid: `uid-${name}` }, policy: 'Retain' }),
      );
      const claims = [
        // This claim has the same name as the deleted one, but is in another namespace.
        claim('a', '9Gi', { namespace: 'dev', uid: 'uid-dev' }),
        ...['b', 'c'].map((name) => claim(name, '3Gi', { on: `disk-${name}`, phase: 'Bound' })),
      ];
      const world = createWorld({ volumes, claims });
      world.sync();
      expectVolumes(world, {
        'disk-a': 'Released for a',
        'disk-b': 'Bound for b',
        'disk-c': 'Bound for c',
      });
    });

    it("ignores a volume's previous phase (rules 14 to 16)", () => {
      const deletedClaimRef = { name: 'old', uid: 'uid-old' };
      for (const phase of ['Pending', 'Available', 'Bound', 'Released']) {
        const volumes = [
          volume('free', '1Gi', { phase }),
          volume('taken', '5Gi', { phase, claim: dataClaimRef }),
          volume('left', '5Gi', { phase, claim: deletedClaimRef, policy: 'Retain' }),
          volume('useless', '5Gi', { phase, claim: deletedClaimRef, policy: 'Delete' }),
        ];
        const world = createWorld({
          volumes,
          claims: [claim('data', '3Gi', { on: 'taken', phase: 'Bound' })],
        });
        world.sync();
        expectVolumes(world, {
          free: 'Available',
          taken: 'Bound for data',
          left: 'Released for old',
        });
      }
    });

    it('handles a claim from creation through binding to deletion (rules 11 to 16)', () => {
      const volumes = [volume('disk', '5Gi', { policy: 'Retain' }), volume('spare', '9Gi')];
      const world = createWorld({ volumes });
      const deleteClaim = () => world.server.delete('persistentvolumeclaims', 'default', 'data');
      world.sync();
      expectVolumes(world, { disk: 'Available', spare: 'Available' });
      world.meanwhile('Someone creates the claim data.', () => {
        world.server.create('persistentvolumeclaims', dataClaim);
      });
      world.syncUntilStable();
      expectVolumes(world, { disk: 'Bound for data', spare: 'Available' });
      world.meanwhile('Someone deletes it.', deleteClaim);
      world.syncUntilStable();
      expectVolumes(world, { disk: 'Released for data', spare: 'Available' });
      world.meanwhile('Someone recreates it.', () => {
        world.server.create('persistentvolumeclaims', claim('data', '3Gi', { uid: 'uid-new' }));
      });
      world.syncUntilStable();
      expectClaims(
        world,
        'Rules 16 and 7: The volume "disk" still belongs to the old claim',
      ).toEqual({ data: 'Bound on spare' });
      expectVolumes(world, { disk: 'Released for data', spare: 'Bound for data' });
    });
  });
}
