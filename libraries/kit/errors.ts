/** Thrown by a stub until you implement its step. The message names the step. */
export class NotImplemented extends Error {
  override readonly name = 'NotImplemented';
  constructor(readonly step: string) {
    super(`not implemented yet: ${step}`);
  }
}
