/** Somebody waits for what never comes: a part does not do what the others need. */
export class Standstill extends Error {
  override readonly name = 'Standstill';
}
