/** Another process is already listening on the port that a server needs. */
export class PortTakenError extends Error {
  override readonly name = 'PortTakenError';
  constructor(readonly port: number) {
    super(`Port ${port} on 127.0.0.1 is in use by another program.`);
  }
}
