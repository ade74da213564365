import type { Client, ResourceName, Stored } from 'course/kit';

/** Has an object stay when it is deleted, or lets it go. */
export function setFinalizer(
  client: Client,
  resource: ResourceName,
  { metadata }: Stored,
  finalizer: string,
  stays: boolean,
): void {
  const { uid, namespace = '', name, finalizers: before = [] } = metadata;
  if (before.includes(finalizer) === stays) return;
  const others = before.filter((each) => each !== finalizer);
  const finalizers = stays ? [...others, finalizer] : others;
  const patch = { metadata: { uid, finalizers } };
  client.patch(resource, namespace, name, { type: 'merge', patch });
}
