// Translates the ownership of a replica count between an object and its Scale.
// Upstream: apimachinery pkg/util/managedfields/scalehandler.go.
import type { Unstructured } from 'course/kit';
import { type FieldSet, intersect, isEmpty, subtract, toFieldSet } from './fields/field-set.ts';
import { findOwner, type Owner, readOwners, writeOwners } from './owners.ts';

const scaleReplicas = toFieldSet('spec.replicas');

/** Returns the Scale with the managers that own the field `replicas` of its parent. */
export function withScaleOwners(
  scale: Unstructured,
  parent: Unstructured,
  replicas: FieldSet,
): Unstructured {
  const owners = (readOwners(parent) ?? [])
    .filter((owner) => owns(owner, replicas))
    .map((owner) => ({ ...owner, apiVersion: 'autoscaling/v1', fields: scaleReplicas }));
  return writeOwners(scale, owners);
}

/** Returns the parent with its field `replicas` owned by the managers of the Scale's. */
export function withParentOwners(
  parent: Unstructured,
  scale: Unstructured,
  replicas: FieldSet,
): Unstructured {
  const scalers = new Set(readOwners(scale)?.filter((owner) => owns(owner, scaleReplicas)));
  const kept = (readOwners(parent) ?? []).map((owner) => {
    const scaler = owns(owner, replicas) && findOwner([...scalers], owner);
    if (scaler) scalers.delete(scaler);
    return scaler ? owner : { ...owner, fields: subtract(owner.fields, replicas) };
  });
  const apiVersion = parent.apiVersion!;
  const added = [...scalers].map(({ time: _, ...owner }) => ({
    ...owner,
    apiVersion,
    fields: replicas,
  }));
  return writeOwners(parent, [...kept, ...added]);
}

function owns({ fields }: Owner, field: FieldSet): boolean {
  return !isEmpty(intersect(fields, field));
}
