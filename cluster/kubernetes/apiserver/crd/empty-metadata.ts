// When a custom resource is applied with metadata such as `finalizers: []` or `labels: null`, the
// real apiserver stores that value but drops it on every read. So that apply is never a no-op, which
// can send a controller into a loop, and neither is the next write. Our registry treats those values
// as missing, so we store a marker in their place.
import type { Unstructured } from 'course/kit';

const marker = 'emptyFieldsAppliedAt';

/** Returns `decoded` with a new marker, if decoding dropped some of `merged`'s metadata. */
export function markEmptyMetadata(decoded: Unstructured, merged: Unstructured): Unstructured {
  const { labels, annotations, finalizers, ownerReferences, resourceVersion } =
    merged.metadata ?? {};
  const hasEmptyValue = [labels, annotations, finalizers, ownerReferences].some((field) => {
    const values: unknown[] = Object.values(field ?? {});
    return field !== undefined && (values.length === 0 || values.includes(null));
  });
  if (!hasEmptyValue) return decoded;
  const metadata = { ...decoded.metadata, [marker]: resourceVersion ?? '0' };
  return { ...decoded, metadata };
}

/** Returns a stored object as clients see it. */
export function dropEmptyMetadataMarker(object: Unstructured): Unstructured {
  if (!object.metadata || !(marker in object.metadata)) return object;
  const { [marker]: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}
