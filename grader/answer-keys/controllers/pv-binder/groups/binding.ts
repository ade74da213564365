import { apiResources, conflict, referToClaim } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { claim, dataClaim, dataClaimRef, serverError, volume } from '../objects.ts';
import type { World } from '../world.ts';
import { expectAccepted, expectClaims, expectSync } from './assertions.ts';
import { createWorld } from './create-world.ts';

const bindingWrites = [
  'update persistentvolumes disk',
  'update persistentvolumeclaims default/data',
  'updateStatus persistentvolumeclaims default/data',
];

function explainRejection(write: string): string {
  if (/^updateStatus persistentvolumeclaims .* 409$/.test(write))
    return 'Rule 12: The status write in reportBound used an outdated copy of the claim. Only the copy that client.update returns is current';
  const rule = write.includes('persistentvolumeclaims') ? 12 : 11;
  return `Rules ${rule} and 13: Nobody else writes here. A write needs the object's name and its current resourceVersion`;
}

/**
 * Tests the three writes that bind a volume and a claim (the volume's claimRef, the claim's
 * volumeName, then the claim's status), including conflicts and crashes between them. `dataClaim`
 * is a 3Gi claim named `data`. `world.sync()` runs the controller once, and returns `no error` or
 * the error's message.
 */
export function testBinding(): void {
  describe('Binding', () => {
    it('points the volume and the claim at each other (rules 11 and 12)', () => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      expectAccepted(world, explainRejection);
      expectClaims(world, 'Rule 12: The volume "disk" fits the claim').toEqual({
        data: 'Bound on disk',
      });
      const { spec } = world.server.get('persistentvolumes', '', 'disk');
      expect(spec?.claimRef, "Rule 11. Compared: the volume's claimRef afterward").toEqual(
        referToClaim(dataClaim),
      );
    });

    it('writes the volume, then the claim, then its status (rules 11 and 12)', () => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      world.sync();
      expect(
        world.takeWrites(),
        'Rules 11 and 12. Compared: the writes that bind the claim, in order',
      ).toEqual(bindingWrites);
    });

    it('keeps everything else in both objects (rule 13)', () => {
      const labels = { zone: 'east' };
      const modes = ['RWO', 'ROX'] as const;
      const disk = volume('disk', '5Gi', { labels, modes, policy: 'Retain' });
      const withSelector = claim('data', '3Gi', { selector: labels, modes });
      const extraMetadata = {
        labels,
        annotations: { team: 'shop' },
        finalizers: ['example.com/backup'],
        ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'n1', uid: 'uid-n1' }],
      };
      for (const { metadata } of [disk, withSelector]) Object.assign(metadata, extraMetadata);
      const world = createWorld({ volumes: [disk], claims: [withSelector] });
      world.sync();
      const boundVolume = world.server.get('persistentvolumes', '', 'disk');
      const boundClaim = world.server.get('persistentvolumeclaims', 'default', 'data');
      expect(boundVolume.metadata, "Compared: the volume's metadata afterward").toMatchObject(
        extraMetadata,
      );
      expect(boundVolume.spec, "Compared: the volume's spec afterward").toMatchObject({
        ...disk.spec,
      });
      expect(boundClaim.metadata, "Compared: the claim's metadata afterward").toMatchObject(
        extraMetadata,
      );
      expect(boundClaim.spec, "Compared: the claim's spec afterward").toMatchObject({
        ...withSelector.spec,
      });
    });

    it('adds the uid to a volume that was reserved by name (rule 11)', () => {
      const disk = volume('disk', '5Gi', { claim: { name: 'data' } });
      const world = createWorld({ volumes: [disk], claims: [dataClaim] });
      world.sync();
      expect(
        world.server.get('persistentvolumes', '', 'disk').spec?.claimRef?.uid,
        "The volume was reserved without a uid. Compared: the uid in the volume's claimRef afterward",
      ).toBe('uid-data');
    });

    it('never binds two claims to the same volume (rule 11)', () => {
      const claims = [claim('a', '3Gi'), claim('b', '3Gi'), claim('c', '3Gi')];
      const world = createWorld({
        volumes: [volume('disk', '5Gi'), volume('large', '9Gi')],
        claims,
      });
      world.sync();
      expectClaims(world, 'There are three claims and two volumes').toEqual({
        a: 'Bound on disk',
        b: 'Bound on large',
        c: 'Pending',
      });
    });

    it('leaves the claim alone if the first write is rejected (rule 13)', () => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      world.fail({ verb: 'update', resource: 'persistentvolumes', error: serverError });
      expectSync(world, 'The apiserver rejects the update of the volume').toBe(
        'etcd is unavailable',
      );
      expect(
        world.takeWrites(),
        'The apiserver rejects the update of the volume. Compared: the writes that bind the claim, in order',
      ).toEqual(['update persistentvolumes disk, rejected with 500']);
      expectClaims(world, 'The apiserver rejects the update of the volume').toEqual({
        data: 'Pending',
      });
    });

    /**
     * Creates a cluster in which another client makes a change just before the controller's first
     * write to `resource`.
     */
    const changeBeforeWrite = (
      resource: string,
      description: string,
      change: (world: World) => void,
    ) => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      const { client } = world.cluster;
      const { update } = client;
      client.update = (written, object) => {
        if (written === resource) {
          client.update = update;
          world.meanwhile(`Just before your write, someone ${description}.`, () => change(world));
        }
        return update(written, object);
      };
      return world;
    };

    it("doesn't take a volume that someone else reserved first (rules 11 and 13)", () => {
      const world = changeBeforeWrite(
        'persistentvolumes',
        'reserves disk for another claim',
        ({ server }) => {
          const disk = server.get('persistentvolumes', '', 'disk');
          const claimRef = { namespace: 'default', name: 'other' };
          server.update('persistentvolumes', { ...disk, spec: { ...disk.spec, claimRef } });
        },
      );
      expectSync(
        world,
        'Rule 13: The volume changed after the controller read it, so your write should be rejected with a conflict',
      ).toMatch('the object has been modified');
      expectClaims(world, 'Rule 13: The volume now belongs to another claim').toEqual({
        data: 'Pending',
      });
      const { spec } = world.server.get('persistentvolumes', '', 'disk');
      expect(
        spec?.claimRef?.name,
        "Rule 13. Compared: the name in the volume's claimRef afterward",
      ).toBe('other');
    });

    it("preserves someone else's change to the claim (rules 12 and 13)", () => {
      const world = changeBeforeWrite(
        'persistentvolumeclaims',
        'adds a label to the claim',
        ({ server }) => {
          const claim = server.get('persistentvolumeclaims', 'default', 'data');
          const metadata = { ...claim.metadata, labels: { app: 'db' } };
          server.update('persistentvolumeclaims', { ...claim, metadata });
        },
      );
      expectSync(
        world,
        'Rule 13: The claim changed after the controller read it, so your write should be rejected with a conflict',
      ).toMatch('the object has been modified');
      expectSync(world, 'Nothing interferes with the second sync').toBe('no error');
      const { metadata } = world.server.get('persistentvolumeclaims', 'default', 'data');
      expect(metadata.labels, "Rule 13. Compared: the claim's labels afterward").toEqual({
        app: 'db',
      });
      expectClaims(world, 'Nothing interferes with the second sync').toEqual({
        data: 'Bound on disk',
      });
    });

    /**
     * Creates a cluster in which another client makes a change right after the controller lists
     * volumes for a claim.
     */
    const changeAfterList = (description: string, change: (world: World) => void) => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      const { client } = world.cluster;
      const { list } = client;
      let listCount = 0;
      client.list = (resource, ...rest) => {
        const found = list(resource, ...rest);
        // The first list is the one that the controller uses to update the volumes' phases.
        if (resource === 'persistentvolumes' && ++listCount === 2)
          world.meanwhile(
            `After your controller has read the volume and the claim, someone ${description}.`,
            () => change(world),
          );
        return found;
      };
      return world;
    };

    it("doesn't reread a volume that has changed (rule 13)", () => {
      const world = changeAfterList('reserves disk for another claim', ({ server }) => {
        const disk = server.get('persistentvolumes', '', 'disk');
        const claimRef = { namespace: 'default', name: 'other' };
        server.update('persistentvolumes', { ...disk, spec: { ...disk.spec, claimRef } });
      });
      expectSync(
        world,
        'Rule 13: The volume changed after the controller read it, so your write should be rejected with a conflict',
      ).toMatch('the object has been modified');
      expect(
        world.server.get('persistentvolumes', '', 'disk').spec?.claimRef?.name,
        "Rule 13. Compared: the name in the volume's claimRef afterward",
      ).toBe('other');
    });

    it("doesn't reread a claim that has changed (rule 13)", () => {
      const world = changeAfterList('changes the claim to request 9Gi', ({ server }) => {
        const { spec } = claim('data', '9Gi');
        const { metadata } = server.get('persistentvolumeclaims', 'default', 'data');
        server.update('persistentvolumeclaims', { metadata, spec: spec! });
      });
      expectSync(
        world,
        'Rule 13: The claim changed after the controller read it, so your write should be rejected with a conflict',
      ).toMatch('the object has been modified');
      expectSync(world, 'Nothing interferes with the second sync').toBe('no error');
      expectClaims(world, 'The claim now requests 9Gi, and disk has only 5Gi').toEqual({
        data: 'Pending',
      });
    });

    it("doesn't mark the claim Bound if the second write is rejected (rules 12 and 13)", () => {
      const world = createWorld({ volumes: [volume('disk', '5Gi')], claims: [dataClaim] });
      const error = conflict(apiResources.persistentvolumeclaims, 'data');
      world.fail({ verb: 'update', resource: 'persistentvolumeclaims', nth: 1, error });
      expectSync(world, 'Rule 13: The apiserver rejects the first update of the claim').toBe(
        error.message,
      );
      expect(
        world.takeWrites(),
        'Rule 13: The apiserver rejects the first update of the claim. Compared: the writes that bind the claim, in order',
      ).toEqual([
        'update persistentvolumes disk',
        'update persistentvolumeclaims default/data, rejected with 409',
      ]);
      expectSync(world, 'Nothing interferes with the second sync').toBe('no error');
      expectClaims(world, 'Nothing interferes with the second sync').toEqual({
        data: 'Bound on disk',
      });
    });

    it('finishes the binding after a crash, and keeps the volume from a rival claim (rules 8 and 11)', () => {
      for (let writes = 1; ; writes++) {
        const volumes = [volume('disk', '5Gi', { phase: 'Available' })];
        // The controller processes the rival claim first.
        const world = createWorld({
          volumes,
          claims: [claim('rival', '3Gi', { isTerminating: true }), dataClaim],
        });
        const hasCrashed = world.crashAfter(writes);
        world.meanwhile('Someone creates a new claim called rival.', () => {
          world.server.place('persistentvolumeclaims', claim('rival', '3Gi', { uid: 'uid-new' }));
        });
        world.syncUntilStable();
        const when = hasCrashed
          ? `The controller crashed after write ${writes}`
          : "The controller didn't crash";
        expectClaims(world, when).toEqual({ rival: 'Pending', data: 'Bound on disk' });
        if (!hasCrashed) return;
      }
    });

    it('finishes an interrupted binding, even if a better volume is free (rule 8)', () => {
      const volumes = [volume('better', '3Gi'), volume('begun', '5Gi', { claim: dataClaimRef })];
      const world = createWorld({ volumes, claims: [dataClaim] });
      world.sync();
      expectClaims(
        world,
        'Rules 8 and 12: The volume named "begun" already points to the claim, but the claim has no volumeName yet',
      ).toEqual({ data: 'Bound on begun' });
    });
  });
}
