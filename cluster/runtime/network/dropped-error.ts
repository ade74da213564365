/** A NetworkPolicy denied the connection. The client gets no response. */
export class DroppedError extends Error {
  override readonly name = 'DroppedError';
}
