import type { Random } from 'course/kit';

/** Generates a random version 4 UUID, like those the apiserver assigns to objects. */
export function newUuid(random: Random): string {
  const digits = (count: number) =>
    Array.from({ length: count }, () => random.intn(16).toString(16)).join('');
  const variant = (8 + random.intn(4)).toString(16);
  return `${digits(8)}-${digits(4)}-4${digits(3)}-${variant}${digits(3)}-${digits(12)}`;
}
