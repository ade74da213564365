/** Formats a student as `Name (id)`, or just the id if there's no name. */
export function formatLearnerName({
  id,
  name,
}: {
  readonly id: string;
  readonly name: string;
}): string {
  return name === id ? id : `${name} (${id})`;
}
