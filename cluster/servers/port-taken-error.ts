/** Another program listens where a server was to be. */
export class PortTakenError extends Error {
  override readonly name = 'PortTakenError';
  constructor(readonly port: number) {
    super(`Port ${port} on 127.0.0.1 is in use by another program.`);
  }
}
